package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.Documents;
import io.massifdb.backup.archive.Seal;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.kvapi.archive.StoredFile;
import io.massifdb.kvapi.seam.RandomSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The backups at one destination. A backup writes these files, in this order:
///
/// - `CHAIN/BACKUP/*.mbk`: the data files.
/// - `CHAIN/BACKUP/manifest.mbk`: the manifest.
/// - `index/CHAIN/BACKUP.mbk`: the index entry, with which the backup exists.
///
/// A chain is named after its full backup. No backup changes another's files, so concurrent backups
/// need no lock: two incremental ones may get the same parent, and each is then a valid end of the
/// chain. The index distinguishes a backup that has lost its manifest from one that never finished,
/// and can be listed without a passphrase.
///
/// Failures are [ArchiveException]s. Thread-safe.
public final class BackupCollection {
  private static final String INDEX = "index";

  private final Destination destination;

  public BackupCollection(Destination destination) {
    this.destination = destination;
  }

  /// Returns the names of the chains, oldest first.
  public List<String> chains() {
    return indexed(INDEX).map(List::getFirst).distinct().sorted().toList();
  }

  /// The backups of a chain, oldest first.
  public List<String> backups(String chain) {
    return indexed(INDEX + "/" + chain).map(List::getLast).sorted().toList();
  }

  /// Lists the index entries in the folder as pairs of chain name and backup name.
  private Stream<List<String>> indexed(String folder) {
    return destination.list(folder).stream()
        .map(StoredFile::name)
        .map(name -> name.substring(INDEX.length() + 1, name.length() - FileNames.SUFFIX.length()))
        .map(name -> List.of(name.split("/", -1)))
        .filter(names -> names.size() == 2 && names.stream().allMatch(BackupNames::isName));
  }

  /// Returns the name of the given chain, or of the latest one for null. Throws if it does not
  /// exist.
  public String resolve(@Nullable String chain) {
    List<String> chains = chains();
    if (chain == null && !chains.isEmpty()) {
      return chains.getLast();
    }
    if (chain != null && chains.contains(chain)) {
      return chain;
    }
    // An invalid name is not echoed, because it may be a misplaced URI with credentials.
    throw missing(chain == null ? "" : BackupNames.isName(chain) ? chain : "of that name");
  }

  private ArchiveException missing(String which) {
    String backup = BackupNames.isName(which) ? "backup \"" + which + "\"" : "backup " + which;
    return new ArchiveException(
        ArchiveException.Kind.MISSING,
        "there is no complete " + backup.strip() + " in " + destination.location());
  }

  /// Returns the seal of the chain's full backup, which all its backups share.
  public Seal seal(String chain, @Nullable String passphrase) {
    return Seal.of(destination, manifestFile(chain, chain), passphrase);
  }

  /// Loads the chain up to its newest backup.
  public BackupChain load(String chain, Seal seal) {
    List<String> backups = backups(chain);
    if (backups.isEmpty()) {
      throw missing(chain);
    }
    return load(chain, backups.getLast(), seal);
  }

  /// Loads the chain up to the given backup.
  public BackupChain load(String chain, String backup, Seal seal) {
    List<Manifest> manifests = new ArrayList<>(List.of(manifest(chain, backup, seal)));
    for (Manifest child = manifests.getLast();
        child.parent() != null;
        child = manifests.getLast()) {
      Manifest parent = manifest(chain, child.parent(), seal);
      if (!parent.end().equals(child.start())
          || !child.start().isBefore(child.end())
          || !parent.clusterId().equals(child.clusterId())) {
        throw damaged(chain, child.name(), "does not continue \"" + parent.name() + "\"");
      }
      manifests.add(parent);
    }
    return new BackupChain(manifests.reversed());
  }

  public Manifest manifest(String chain, String backup, Seal seal) {
    String file = manifestFile(chain, backup);
    Manifest manifest = ManifestCodec.decode(file, Documents.require(destination, file, seal));
    if (!manifest.chain().equals(chain)
        || !manifest.name().equals(backup)
        || manifest.isFull() != backup.equals(chain)) {
      throw damaged(chain, backup, "belongs to another backup");
    }
    return manifest;
  }

  private static ArchiveException damaged(String chain, String backup, String why) {
    return new ArchiveException(
        ArchiveException.Kind.DAMAGED,
        "backup file \"" + manifestFile(chain, backup) + "\" " + why);
  }

  /// Adds a backup whose data files are complete to the collection. Idempotent.
  public void publish(Manifest manifest, Seal seal, RandomSource random) {
    String file = manifestFile(manifest.chain(), manifest.name());
    // An existing manifest comes from an earlier run of the same job and is equally valid.
    var _ =
        Documents.writeIfAbsent(destination, file, seal, ManifestCodec.encode(manifest), random);
    destination.put(
        INDEX + "/" + manifest.folder() + FileNames.SUFFIX,
        (file + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /// Deletes what failed attempts have left in the folder of a published backup.
  public void removeStrayFiles(Manifest manifest) {
    Set<String> needed = new HashSet<>(List.of(manifestFile(manifest.chain(), manifest.name())));
    manifest.files().forEach(file -> needed.add(file.name()));
    for (StoredFile file : destination.list(manifest.folder())) {
      if (!needed.contains(file.name())) {
        destination.delete(file.name());
      }
    }
  }

  /// Removes the index entries newest first, so that an interrupted deletion leaves a restorable
  /// chain.
  public void deleteChain(String chain) {
    for (String backup : backups(chain).reversed()) {
      destination.delete(INDEX + "/" + BackupNames.folder(chain, backup) + FileNames.SUFFIX);
    }
    destination.deleteFolder(INDEX + "/" + chain);
    destination.deleteFolder(chain);
  }

  private static String manifestFile(String chain, String backup) {
    return BackupNames.folder(chain, backup) + "/manifest" + FileNames.SUFFIX;
  }
}
