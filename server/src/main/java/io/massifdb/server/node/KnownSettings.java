package io.massifdb.server.node;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.ArrayList;
import java.util.List;

/** The registry of cluster settings: SQL can set and show those that are listed here. */
public final class KnownSettings {
  private KnownSettings() {}

  public static List<ClusterSetting<?>> all() {
    List<ClusterSetting<?>> all = new ArrayList<>();
    return all;
  }
}
