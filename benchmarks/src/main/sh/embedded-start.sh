#!/usr/bin/env bash
# The jars that an application gets, and the milliseconds from the start of its JVM until an embedded database has
# answered, for MassifDB and for H2.
#   benchmarks/src/main/sh/embedded-start.sh [RUNS]
# JAVA_HOME must be a JDK 25. MASSIF_REPOSITORY names the folder of Maven artifacts; without it ./massif package makes
# one. CLASSIFIER is that of embedded-light (linux-x86_64). Maven downloads into a temporary folder.
set -euo pipefail
root=$(cd "$(dirname "$0")/../../../.." && pwd)
runs=${1:-7}
version=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' "$root/pom.xml")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

: "${JAVA_HOME:?set it to a JDK 25}"
if [ -z "${MASSIF_REPOSITORY:-}" ]; then
  "$root/massif" package >&2
  MASSIF_REPOSITORY=$root/distribution/target/package/repository
fi
repository=$(cd "$MASSIF_REPOSITORY" && pwd)

# Writes the class path of an application with this one dependency to the file $work/ARTIFACT.
resolve() { # GROUP ARTIFACT VERSION [CLASSIFIER]
  cat >"$work/pom.xml" <<POM
<project>
  <modelVersion>4.0.0</modelVersion><groupId>x</groupId><artifactId>x</artifactId><version>1</version>
  <repositories><repository><id>massif</id><url>file://$repository</url></repository></repositories>
  <dependencies><dependency>
    <groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version><classifier>${4:-}</classifier>
  </dependency></dependencies>
</project>
POM
  mvn -B -q -f "$work/pom.xml" -Dmaven.repo.local="$work/downloads" -Dmdep.outputFile="$work/$2" \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath >"$work/log" 2>&1 ||
    { cat "$work/log" >&2; exit 1; }
  local jars
  IFS=: read -ra jars <<<"$(cat "$work/$2")"
  echo "| \`$2\` | ${#jars[@]} | $(cat "${jars[@]}" | wc -c | awk '{printf "%.1f", $1 / 1e6}') |"
}

echo "MassifDB of commit $(git -C "$root" rev-parse --short HEAD); $(nproc) cores."
for archive in "$repository"/../massif-*.tar.gz; do
  [ ! -f "$archive" ] || printf '\nThe archive has %d MB.\n' $((($(wc -c <"$archive") + 500000) / 1000000))
done
echo
echo '| artifact | jars | MB |'
echo '|---|--:|--:|'
resolve io.massifdb embedded "$version"
resolve io.massifdb embedded-light "$version" "${CLASSIFIER:-linux-x86_64}"
resolve com.h2database h2 2.3.232

cat >"$work/FirstQuery.java" <<'JAVA'
public class FirstQuery {
  public static void main(String[] arguments) throws Exception {
    long started = Long.parseLong(arguments[0]);
    try (var connection = java.sql.DriverManager.getConnection(arguments[1]);
        var statement = connection.createStatement()) {
      statement.executeQuery("SELECT 1").next();
      long first = System.currentTimeMillis() - started;
      long processor = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
      statement.execute("CREATE TABLE t (k int PRIMARY KEY, v varchar(10))");
      statement.execute("INSERT INTO t VALUES (1, 'one')");
      statement.executeQuery("SELECT v FROM t WHERE k = 1").next();
      long table = System.currentTimeMillis() - started;
      System.out.printf("%d %d %d%n", first, processor, table);
    }
  }
}
JAVA
"$JAVA_HOME/bin/javac" -d "$work" "$work/FirstQuery.java"
"$JAVA_HOME/bin/jar" cf "$work/first.jar" -C "$work" FirstQuery.class

median() { # COLUMN
  cut -d' ' -f"$1" "$work/times" | sort -n | sed -n "$(((runs + 1) / 2))p"
}

start() { # ARTIFACT URL [JVM-OPTIONS]
  rm -rf "$work/db"
  (cd "$work" && "$JAVA_HOME/bin/java" "${@:3}" -cp "$work/first.jar:$(cat "$1")" FirstQuery "$(date +%s%3N)" "$2" 2>log) ||
    { cat "$work/log" >&2; exit 1; }
}

measure() { # TITLE ARTIFACT URL [JVM-OPTIONS]
  for _ in $(seq "$runs"); do start "${@:2}"; done >"$work/times"
  echo "| $1 | $(median 1) | $(median 2) | $(median 3) |"
}

echo
echo "| database, median of $runs | SELECT 1, ms | its processor time, ms | then CREATE, INSERT and SELECT, ms |"
echo '|---|--:|--:|--:|'
for url in mem:x 'mem:x?nodes=3' file:db; do
  measure "\`$url\`" embedded-light "jdbc:massif:embedded:$url"
done
start embedded-light jdbc:massif:embedded:mem:x -XX:AOTCacheOutput=first.aot >/dev/null
measure "\`mem:x\` with the JDK's cache" embedded-light jdbc:massif:embedded:mem:x -XX:AOTCache=first.aot -XX:AOTMode=on
measure 'H2 in memory' h2 jdbc:h2:mem:x
