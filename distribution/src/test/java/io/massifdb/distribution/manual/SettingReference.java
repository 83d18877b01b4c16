package io.massifdb.distribution.manual;

import static io.massifdb.distribution.manual.Page.code;
import static io.massifdb.distribution.manual.Page.plain;

import io.massifdb.sqlengine.state.settings.ServerSettings;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.ShownSettings;
import io.massifdb.systemcatalog.state.SystemState.Setting;
import java.util.ArrayList;
import java.util.List;

/// The session settings, as `pg_settings` lists them.
final class SettingReference {
  private SettingReference() {}

  static Page page() {
    SessionSettings defaults = new SessionSettings();
    List<List<String>> effective = new ArrayList<>();
    List<List<String>> readOnly = new ArrayList<>();
    List<String> off = new ArrayList<>();
    List<String> restricted = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    for (Setting setting : ShownSettings.all()) {
      String name = code(setting.name());
      String meaning = plain(setting.description());
      if (meaning.equals(ServerSettings.OFF)) {
        off.add(name);
      } else if (!List.of("user", "superuser").contains(setting.context())) {
        readOnly.add(List.of(name, meaning));
      } else if (meaning.equals("No effect")) {
        ignored.add(name);
      } else if (meaning.equals("Other behaviour is not supported")) {
        restricted.add(name);
      } else {
        effective.add(List.of(name, setting.type(), code(defaults.show(setting.name())), meaning));
      }
    }
    return new Page("Session settings")
        .add(
            """
            `SET`, `SET LOCAL`, `RESET`, `SHOW` and `pg_settings` work as in PostgreSQL, and \
            `ALTER ROLE` or `ALTER DATABASE` store defaults. A name with a dot, such as \
            `app.tenant`, is the application's own. The settings of a node are options of \
            [`massif start`](commands.md#massif-start).
            """)
        .table(List.of("setting", "type", "default", "meaning"), effective)
        .add("## Read-only")
        .add(
            """
            `SET` of these fails with 55P02. Of PostgreSQL's other server settings, those that \
            tune a part that MassifDB lacks, such as `checkpoint_timeout`, are unknown. So are \
            paths, such as `data_directory`.
            """)
        .table(List.of("setting", "meaning"), readOnly)
        .add("These say that a feature of PostgreSQL is off:")
        .add(String.join(", ", off))
        .add("## Restricted")
        .add("These accept [only the values](../sql/ignored.md#refused) that describe MassifDB.")
        .add(String.join(", ", restricted))
        .add("## Without effect")
        .add("These are [accepted](../sql/ignored.md) so that PostgreSQL's tools run.")
        .add(String.join(", ", ignored));
  }
}
