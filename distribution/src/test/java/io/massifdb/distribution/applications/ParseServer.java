package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;

/// A back end for mobile apps, in JavaScript with pg-promise. It has no fixed schema: the clients'
/// first requests create the tables and columns, at the same time. All clients count in one row.
final class ParseServer implements Application {
  private static final String CLASSES = "/parse/classes/";

  private String board = "";

  @Override
  public void install(Site site, Api api) throws Exception {
    site.start(
        "server",
        "node",
        site.software().resolve("node_modules/parse-server/bin/parse-server").toString(),
        "--appId=board",
        "--masterKey=only-for-tests",
        "--databaseURI=" + site.database().uri("postgres"),
        "--host=" + Cluster.HOST,
        "--port=" + site.port(),
        "--serverURL=" + site.url() + "/parse");
    api.header("X-Parse-Application-Id", "board");
    api.header("X-Parse-Master-Key", "only-for-tests");
    site.awaitAnswer("server", api, "/parse/health");
    board = api.send("POST", CLASSES + "Board", "{'posts': 0}").at("/objectId");
  }

  @Override
  public void round(Api api, String name) {
    String post =
        api.send(
                "POST",
                CLASSES + "Post",
                "{'title': '%s', 'tags': ['new'], 'board': %s}",
                name,
                pointer("Board", board))
            .at("/objectId");
    api.stored("\"Post\" WHERE title = '%s'", name);
    api.send("PUT", CLASSES + "Board/" + board, "{'posts': {'__op': 'Increment', 'amount': 1}}");
    String comment = api.send("POST", CLASSES + "Comment", "{'text': '%s'}", name).at("/objectId");
    api.send(
        "PUT",
        CLASSES + "Post/" + post,
        """
        {'tags': {'__op': 'AddUnique', 'objects': ['read']},
         'comments': {'__op': 'AddRelation', 'objects': [%s]}}
        """,
        pointer("Comment", comment));
    api.stored("\"Post\" WHERE title = '%s' AND tags @> '[\"new\", \"read\"]'", name);
    api.stored("\"_Join:comments:Post\" WHERE \"owningId\" = '%s'", post);
    api.get(CLASSES + "Post?include=board&order=-createdAt&limit=10&count=1");
    api.delete(CLASSES + "Comment/" + comment);
    api.removed("\"Comment\" WHERE text = '%s'", name);
  }

  private static String pointer(String type, String id) {
    return "{'__type': 'Pointer', 'className': '%s', 'objectId': '%s'}".formatted(type, id);
  }

  @Override
  public int rounds() {
    return 40;
  }
}
