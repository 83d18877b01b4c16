package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A scheduler of workflows, in Python with SQLAlchemy, psycopg2 and Alembic. Clients start runs of
/// one workflow, which its scheduler carries out meanwhile.
final class Airflow implements Application {
  private static final String WORKFLOW = "/api/v2/dags/orders";
  private static final String DEFINITION =
      """
      from airflow.providers.standard.operators.empty import EmptyOperator
      from airflow.sdk import DAG, task

      with DAG("orders", is_paused_upon_creation=False):
          @task
          def count():
              return 42

          branches = [EmptyOperator(task_id="left"), EmptyOperator(task_id="right")]
          EmptyOperator(task_id="begin") >> branches >> count() >> EmptyOperator(task_id="end")
      """;

  @Override
  public void install(Site site, Api api) throws Exception {
    Path workflows = Files.createDirectory(site.directory().resolve("dags"));
    Files.writeString(workflows.resolve("orders.py"), DEFINITION);
    site.set("AIRFLOW_HOME", site.directory());
    site.set("AIRFLOW__DATABASE__SQL_ALCHEMY_CONN", site.database().uri("postgresql+psycopg2"));
    site.set("AIRFLOW__CORE__LOAD_EXAMPLES", false);
    site.set("AIRFLOW__CORE__SIMPLE_AUTH_MANAGER_ALL_ADMINS", true);
    // Each unit is a process, and the default of 32 is meant for a larger machine.
    site.set("AIRFLOW__CORE__PARALLELISM", 4);
    site.set("AIRFLOW__CORE__EXECUTION_API_SERVER_URL", site.url() + "/execution/");
    site.set("AIRFLOW__API__BASE_URL", site.url());
    site.set("AIRFLOW__API__HOST", Cluster.HOST);
    site.set("AIRFLOW__API__PORT", site.port());
    site.set("AIRFLOW__API_AUTH__JWT_SECRET", "only-for-tests-".repeat(5));
    site.run("airflow", "db", "migrate");
    site.start("api-server", "airflow", "api-server");
    site.start("dag-processor", "airflow", "dag-processor");
    // The server of logs would listen on all interfaces.
    site.start("scheduler", "airflow", "scheduler", "--skip-serve-logs");
    site.awaitAnswer("api-server", api, "/api/v2/version");
    api.header("Authorization", "Bearer " + api.get("/auth/token").at("/access_token"));
    site.awaitAnswer("dag-processor", api, WORKFLOW + "/details");
  }

  @Override
  public void round(Api api, String name) {
    api.send("POST", "/api/v2/variables", "{'key': '%s', 'value': 'new'}", name);
    api.stored("variable WHERE key = '%s'", name);
    api.send("POST", WORKFLOW + "/dagRuns", "{'dag_run_id': '%s', 'logical_date': null}", name);
    api.stored("dag_run WHERE run_id = '%s'", name);
    String run = WORKFLOW + "/dagRuns/" + name;
    api.send("PATCH", run + "?update_mask=note", "{'note': '%s'}", name);
    api.stored("dag_run_note WHERE content = '%s'", name);
    api.get(run + "/taskInstances");
    api.get(WORKFLOW + "/dagRuns?limit=10");
    api.send("POST", "/api/v2/pools", "{'name': '%s', 'slots': 1}", name);
    api.delete("/api/v2/pools/" + name);
    api.removed("slot_pool WHERE pool = '%s'", name);
  }

  @Override
  public int rounds() {
    return 4;
  }

  @Override
  public Optional<String> backlog() {
    return Optional.of("SELECT count(*) FROM dag_run WHERE state <> 'success'");
  }
}
