package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;

/// A server that tracks workflows, in Python with SQLAlchemy, asyncpg and Alembic. Clients report
/// runs of one flow as its workers would, and its services record their events in the background.
final class Prefect implements Application {
  private String flow = "";

  @Override
  public void install(Site site, Api api) throws Exception {
    site.set("PREFECT_HOME", site.directory());
    site.set("PREFECT_API_URL", site.url() + "/api");
    site.set("PREFECT_SERVER_DATABASE_CONNECTION_URL", site.database().uri("postgresql+asyncpg"));
    site.set("PREFECT_SERVER_ANALYTICS_ENABLED", false);
    site.set("PREFECT_SERVER_UI_ENABLED", false);
    // The server runs its migrations before it listens.
    site.start(
        "server", "prefect", "server", "start", "--host=" + Cluster.HOST, "--port=" + site.port());
    site.awaitAnswer("server", api, "/api/ready");
    flow = api.send("POST", "/api/flows/", "{'name': 'orders'}").at("/id");
  }

  @Override
  public void round(Api api, String name) {
    String run =
        api.send("POST", "/api/flow_runs/", "{'flow_id': '%s', 'name': '%s'}", flow, name)
            .at("/id");
    api.stored("flow_run WHERE name = '%s'", name);
    setState(api, "/api/flow_runs/" + run, "RUNNING");
    String task =
        api.send(
                "POST",
                "/api/task_runs/",
                "{'flow_run_id': '%s', 'task_key': 'count', 'dynamic_key': '0'}",
                run)
            .at("/id");
    setState(api, "/api/task_runs/" + task, "RUNNING");
    setState(api, "/api/task_runs/" + task, "COMPLETED");
    api.stored("task_run WHERE id = '%s' AND state_type = 'COMPLETED'", task);
    api.send("POST", "/api/artifacts/", "{'key': 'total', 'data': 42, 'flow_run_id': '%s'}", run);
    api.stored("artifact WHERE flow_run_id = '%s'", run);
    setState(api, "/api/flow_runs/" + run, "COMPLETED");
    api.stored("flow_run WHERE id = '%s' AND state_type = 'COMPLETED'", run);
    api.send("POST", "/api/flow_runs/filter", "{'sort': 'START_TIME_DESC', 'limit': 10}");
  }

  private static void setState(Api api, String run, String state) {
    Api.Answer answer = api.send("POST", run + "/set_state", "{'state': {'type': '%s'}}", state);
    if (!answer.at("/status").equals("ACCEPT")) {
      throw new Api.Failure("POST " + run + "/set_state: " + answer.body());
    }
  }

  @Override
  public int rounds() {
    return 8;
  }
}
