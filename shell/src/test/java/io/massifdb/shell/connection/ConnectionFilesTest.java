package io.massifdb.shell.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionFilesTest {
  @TempDir private Path folder;

  @Test
  void theFirstMatchingLineOfAPrivateFileGivesThePassword() throws IOException, ShellException {
    Path file =
        Files.writeString(
            folder.resolve("pgpass"),
            "# note\r\nother:*:*:*:no\r\nhost:7432:*:ann:a\\:b\r\n*:*:*:*:any\r\n");
    Host host = new Host(Map.of("PGPASSFILE", file.toString(), "PGHOST", "host", "PGUSER", "ann"));
    ConnectionTarget target = ConnectionTarget.of(Map.of(), host, true);
    List<String> warnings = new ArrayList<>();

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(target.withStoredPassword(host, warnings::add).hasPassword()).isFalse();
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    ConnectionTarget known = target.withStoredPassword(host, warnings::add);
    assertThat(known.value("password")).isEqualTo("a:b");
    assertThat(warnings).singleElement().asString().contains("chmod 600");

    assertThat(known.changed(Map.of("dbname", "other"), host).hasPassword()).isTrue();
    assertThat(known.changed(Map.of("host", "other"), host).hasPassword()).isFalse();
  }
}
