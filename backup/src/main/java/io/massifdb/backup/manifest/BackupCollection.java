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

/**
 * The backups at one destination.
 *
 * <pre>
 * CHAIN/BACKUP/*.mbk           data files
 * CHAIN/BACKUP/manifest.mbk    written when all data files are there
 * index/CHAIN/BACKUP.mbk       written last: the backup exists
 * </pre>
 *
 * <p>A chain has the name of its full backup. No backup changes a file of another, so concurrent
 * ones need no lock: two incremental backups may get the same parent, and each is then a correct
 * end of the chain. The index tells a backup that has lost its manifest from one that was never
 * finished, and is listed without a passphrase.
 *
 * <p>Failures are {@link ArchiveException}s. Thread-safe.
 */
public final class BackupCollection {
  private static final String INDEX = "index";

  private final Destination destination;

  public BackupCollection(Destination destination) {
    this.destination = destination;
  }

  /** Oldest first. */
  public List<String> chains() {
    return indexed(INDEX).map(List::getFirst).distinct().sorted().toList();
  }

  /** The backups of a chain, oldest first. */
  public List<String> backups(String chain) {
    return indexed(INDEX + "/" + chain).map(List::getLast).sorted().toList();
  }

  /** Pairs of a chain and a backup. */
  private Stream<List<String>> indexed(String folder) {
    return destination.list(folder).stream()
        .map(StoredFile::name)
        .map(name -> name.substring(INDEX.length() + 1, name.length() - FileNames.SUFFIX.length()))
        .map(name -> List.of(name.split("/", -1)))
        .filter(names -> names.size() == 2 && names.stream().allMatch(BackupNames::isName));
  }

  /** The name of a chain that exists; for null that of the latest. */
  public String resolve(@Nullable String chain) {
    List<String> chains = chains();
    if (chain == null && !chains.isEmpty()) {
      return chains.getLast();
    }
    if (chain != null && chains.contains(chain)) {
      return chain;
    }
    // A text that is no name may be a URI in the wrong place, with its credentials.
    throw missing(chain == null ? "" : BackupNames.isName(chain) ? chain : "of that name");
  }

  private ArchiveException missing(String which) {
    String backup = BackupNames.isName(which) ? "backup \"" + which + "\"" : "backup " + which;
    return new ArchiveException(
        ArchiveException.Kind.MISSING,
        "there is no complete " + backup.strip() + " in " + destination.location());
  }

  /** All backups of a chain have the seal of the full one. */
  public Seal seal(String chain, @Nullable String passphrase) {
    return Seal.of(destination, manifestFile(chain, chain), passphrase);
  }

  /** The chain up to its newest backup. */
  public BackupChain load(String chain, Seal seal) {
    List<String> backups = backups(chain);
    if (backups.isEmpty()) {
      throw missing(chain);
    }
    return load(chain, backups.getLast(), seal);
  }

  /** The chain up to that backup. */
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

  /** Makes a backup whose data files are in place part of the collection. May be repeated. */
  public void publish(Manifest manifest, Seal seal, RandomSource random) {
    String file = manifestFile(manifest.chain(), manifest.name());
    // A manifest that is there comes from an earlier run of the same job, and is as good.
    var _ =
        Documents.writeIfAbsent(destination, file, seal, ManifestCodec.encode(manifest), random);
    destination.put(
        INDEX + "/" + manifest.folder() + FileNames.SUFFIX,
        (file + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Deletes what failed attempts have left in the folder of a published backup. */
  public void removeStrayFiles(Manifest manifest) {
    Set<String> needed = new HashSet<>(List.of(manifestFile(manifest.chain(), manifest.name())));
    manifest.files().forEach(file -> needed.add(file.name()));
    for (StoredFile file : destination.list(manifest.folder())) {
      if (!needed.contains(file.name())) {
        destination.delete(file.name());
      }
    }
  }

  /** Removes it from the index newest backup first, so that what is left can be restored. */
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
