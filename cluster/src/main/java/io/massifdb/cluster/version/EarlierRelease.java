package io.massifdb.cluster.version;

/// What operators are told about nodes whose cluster is older than the versions of this build. Such
/// nodes print these texts too, so the texts must make sense in the logs of both sides.
public final class EarlierRelease {
  public static final String STOP_ALL =
      ("A cluster below format version %d cannot be upgraded node by node: stop all its nodes and"
           + " start them with the newer release, or first upgrade it to 0.3.0 and finalize that")
          .formatted(VersionRange.THIS_BUILD.oldest());

  /// A node of version 1 gives no reason for its refusal. This describes how its connection ends.
  public static final String HANGS_UP = "before the greeting was answered";

  /// Builds of versions 2 to 14 end their refusal of a node without a common version so.
  private static final String OUTDATED_ADVICE = ": upgrade the older one";

  private EarlierRelease() {}

  /// Replaces the advice in another node's refusal if it suggests a rolling upgrade.
  public static String withCurrentAdvice(String refusal) {
    return refusal.replace(OUTDATED_ADVICE, ". " + STOP_ALL);
  }
}
