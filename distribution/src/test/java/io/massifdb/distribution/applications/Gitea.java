package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;
import java.nio.file.Files;

/// A forge, in Go with XORM. All clients work on the issues of one repository, and each creates and
/// deletes repositories of the same owner.
final class Gitea implements Application {
  private static final String REPOSITORIES = "/api/v1/user/repos";
  private static final String SHARED = "/api/v1/repos/owner/shared";

  private String label = "";

  @Override
  public void install(Site site, Api api) throws Exception {
    Files.writeString(site.directory().resolve("app.ini"), settings(site));
    site.giveUpRoot();
    site.set("GITEA_WORK_DIR", site.directory());
    String configuration = "--config=" + site.directory().resolve("app.ini");
    site.run("gitea", configuration, "migrate");
    site.run(
        "gitea",
        configuration,
        "admin",
        "user",
        "create",
        "--admin",
        "--username=owner",
        "--password=only-for-tests",
        "--email=owner@example.com",
        "--must-change-password=false");
    String token =
        site.run(
            "gitea",
            configuration,
            "admin",
            "user",
            "generate-access-token",
            "--username=owner",
            "--scopes=all",
            "--raw");
    site.start("web", "gitea", configuration, "web");
    site.awaitAnswer("web", api, "/api/healthz");
    api.header("Authorization", "token " + token.lines().toList().getLast());
    api.send("POST", REPOSITORIES, "{'name': 'shared', 'auto_init': true}");
    label = api.send("POST", SHARED + "/labels", "{'name': 'bug', 'color': '#ee0701'}").at("/id");
  }

  private static String settings(Site site) {
    Database database = site.database();
    return """
    WORK_PATH = %s
    [server]
    HTTP_ADDR = %s
    HTTP_PORT = %d
    ROOT_URL = %s
    DISABLE_SSH = true
    OFFLINE_MODE = true
    [database]
    DB_TYPE = postgres
    HOST = %s
    NAME = %s
    USER = %s
    [security]
    INSTALL_LOCK = true
    [picture]
    DISABLE_GRAVATAR = true
    ENABLE_FEDERATED_AVATAR = false
    [cron.update_checker]
    ENABLED = false
    """
        .formatted(
            site.directory(),
            Cluster.HOST,
            site.port(),
            site.url(),
            database.address(),
            database.name(),
            Database.USER);
  }

  @Override
  public void round(Api api, String name) {
    Api.Answer created =
        api.send("POST", SHARED + "/issues", "{'title': '%s', 'labels': [%s]}", name, label);
    api.stored("issue WHERE name = '%s'", name);
    String issue = SHARED + "/issues/" + created.at("/number");
    api.send("POST", issue + "/comments", "{'body': '%s'}", name);
    api.stored("comment WHERE content = '%s'", name);
    api.get(SHARED + "/issues?state=open&limit=10");
    api.send("PATCH", issue, "{'state': 'closed'}");
    api.stored("issue WHERE name = '%s' AND is_closed", name);

    String own = "/api/v1/repos/owner/" + name;
    api.send("POST", REPOSITORIES, "{'name': '%s'}", name);
    api.send("POST", own + "/milestones", "{'title': 'first'}");
    api.send("POST", own + "/issues", "{'title': 'first'}");
    api.delete(own);
    api.removed("repository WHERE name = '%s'", name);
  }

  @Override
  public int rounds() {
    return 8;
  }
}
