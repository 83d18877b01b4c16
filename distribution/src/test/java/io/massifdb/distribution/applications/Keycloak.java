package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;

/// An identity provider, in Java with Hibernate and Liquibase. Clients create users of one realm,
/// who join one group and sign in.
final class Keycloak implements Application {
  private static final String REALM = "/admin/realms/shop";
  private static final String PASSWORD = "only-for-tests";

  private String group = "";

  @Override
  public void install(Site site, Api api) throws Exception {
    site.set("KC_BOOTSTRAP_ADMIN_USERNAME", "admin");
    site.set("KC_BOOTSTRAP_ADMIN_PASSWORD", PASSWORD);
    site.set("KC_DB_URL", site.database().jdbcUrl());
    site.set("KC_DB_USERNAME", Database.USER);
    site.set("KC_HTTP_ENABLED", true);
    site.set("KC_HTTP_HOST", Cluster.HOST);
    site.set("KC_HTTP_PORT", site.port());
    site.set("KC_HOSTNAME", site.url());
    // A distributed cache would look for other members.
    site.set("KC_CACHE", "local");
    // It would look for a directory service on the machine's D-Bus.
    site.set("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=" + site.directory().resolve("no-bus"));
    site.set("JAVA_OPTS_KC_HEAP", "-Xms256m -Xmx768m");
    site.start("server", "kc.sh", "start", "--optimized");
    site.awaitAnswer("server", api, "/realms/master");
    signInAsAdministrator(api);
    api.send("PUT", "/admin/realms/master", "{'accessTokenLifespan': 36000}");
    api.send("POST", "/admin/realms", "{'realm': 'shop', 'enabled': true}");
    signInAsAdministrator(api);
    group = id(api.send("POST", REALM + "/groups", "{'name': 'customers'}"));
  }

  private static void signInAsAdministrator(Api api) {
    api.header("Authorization", "Bearer " + signIn(api, "master", "admin").at("/access_token"));
  }

  private static Api.Answer signIn(Api api, String realm, String user) {
    return token(api, realm, "grant_type=password&username=" + user + "&password=" + PASSWORD);
  }

  private static Api.Answer token(Api api, String realm, String grant) {
    return api.postForm(
        "/realms/" + realm + "/protocol/openid-connect/token", "client_id=admin-cli&" + grant);
  }

  private static String id(Api.Answer created) {
    return created.location().substring(created.location().lastIndexOf('/') + 1);
  }

  @Override
  public void round(Api api, String name) {
    String id =
        id(
            api.send(
                "POST",
                REALM + "/users",
                """
                {'username': '%s', 'email': '%s@example.com', 'firstName': 'A', 'lastName': 'B',
                 'enabled': true, 'credentials': [{'type': 'password', 'value': '%s'}]}
                """,
                name,
                name,
                PASSWORD));
    api.stored("user_entity u JOIN credential c ON c.user_id = u.id WHERE u.id = '%s'", id);
    String user = REALM + "/users/" + id;
    api.send("PUT", user + "/groups/" + group, "{}");
    api.stored("user_group_membership WHERE user_id = '%s'", id);
    String refresh = signIn(api, "shop", name).at("/refresh_token");
    var _ = token(api, "shop", "grant_type=refresh_token&refresh_token=" + refresh);
    api.send("PUT", user, "{'emailVerified': true}");
    api.stored("user_entity WHERE id = '%s' AND email_verified", id);
    api.get(REALM + "/users?max=10&search=" + name);

    String guest = id(api.send("POST", REALM + "/users", "{'username': 'guest-%s'}", name));
    api.delete(REALM + "/users/" + guest);
    api.removed("user_entity WHERE id = '%s'", guest);
  }

  @Override
  public int rounds() {
    return 12;
  }
}
