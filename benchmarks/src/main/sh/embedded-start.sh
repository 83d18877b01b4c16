#!/usr/bin/env bash
# Milliseconds from starting a JVM without options until an embedded database has answered, for MassifDB and for H2.
#   benchmarks/src/main/sh/embedded-start.sh [RUNS]
# JAVA_HOME must be a JDK 25. MASSIF_CLASS_PATH replaces the class path of ./massif build. H2 comes through Maven.
set -euo pipefail
root=$(cd "$(dirname "$0")/../../../.." && pwd)
runs=${1:-7}
h2=2.3.232
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

: "${JAVA_HOME:?set it to a JDK 25}"
if [ -z "${MASSIF_CLASS_PATH:-}" ]; then
  "$root/massif" build
  MASSIF_CLASS_PATH="$root/distribution/target/massif/lib/*"
fi
(cd "$work" && mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
  -Dartifact="com.h2database:h2:$h2" -DoutputDirectory=. >h2.log 2>&1) || { cat "$work/h2.log" >&2; exit 1; }

cat >"$work/FirstQuery.java" <<'JAVA'
public class FirstQuery {
  public static void main(String[] arguments) throws Exception {
    long started = Long.parseLong(arguments[0]);
    try (var connection = java.sql.DriverManager.getConnection(arguments[1]);
        var statement = connection.createStatement()) {
      statement.executeQuery("SELECT 1").next();
      long first = System.currentTimeMillis() - started;
      statement.execute("CREATE TABLE t (k int PRIMARY KEY, v varchar(10))");
      statement.execute("INSERT INTO t VALUES (1, 'one')");
      statement.executeQuery("SELECT v FROM t WHERE k = 1").next();
      long table = System.currentTimeMillis() - started;
      System.out.printf("%d %d%n", first, table);
    }
  }
}
JAVA
"$JAVA_HOME/bin/javac" -d "$work" "$work/FirstQuery.java"

median() { # COLUMN
  cut -d' ' -f"$1" "$work/times" | sort -n | sed -n "$(((runs + 1) / 2))p"
}

measure() { # CLASS-PATH URL
  for _ in $(seq "$runs"); do
    rm -rf "$work/db"
    (cd "$work" && "$JAVA_HOME/bin/java" -cp "$work:$1" FirstQuery "$(date +%s%3N)" "$2" 2>"$work/log") ||
      { cat "$work/log" >&2; exit 1; }
  done >"$work/times"
  echo "| \`$2\` | $(median 1) | $(median 2) |"
}

echo "| URL, median of $runs | SELECT 1, ms | then CREATE, INSERT and SELECT, ms |"
echo '|---|---|---|'
for url in mem:x 'mem:x?nodes=3' file:db; do
  measure "$MASSIF_CLASS_PATH" "jdbc:massif:embedded:$url"
done
measure "$work/h2-$h2.jar" jdbc:h2:mem:x
