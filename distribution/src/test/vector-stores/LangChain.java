import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest.EmbeddingSearchRequestBuilder;
import dev.langchain4j.store.embedding.filter.Filter;
import dev.langchain4j.store.embedding.pgvector.DefaultMetadataStorageConfig;
import dev.langchain4j.store.embedding.pgvector.MetadataStorageConfig;
import dev.langchain4j.store.embedding.pgvector.MetadataStorageMode;
import dev.langchain4j.store.embedding.pgvector.PgVectorEmbeddingStore;
import dev.langchain4j.store.embedding.pgvector.PgVectorEmbeddingStore.DatasourceBuilder;
import dev.langchain4j.store.embedding.pgvector.PgVectorEmbeddingStore.SearchMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// What an application does with LangChain4j's `PgVectorEmbeddingStore`.
record LangChain(Database database) {
  private static final String TABLE = "segments";
  private static final String QUERY = "owl hunts in the forest";
  private static final Map<String, Filter> FILTERS =
      new TreeMap<>(
          Map.of(
              "equal", metadataKey("author").isEqualTo("O'Neil"),
              "not equal", Filter.not(metadataKey("topic").isNotEqualTo("news")),
              "between", metadataKey("published").isBetween(2002, 2004),
              "greater", metadataKey("rating").isGreaterThan(3.2),
              "in", metadataKey("published").isIn(2000, 2006),
              "not in", Filter.not(metadataKey("author").isNotIn("Ada", "Zoë")),
              "contains", metadataKey("author").containsString("oë"),
              "or",
                  metadataKey("rating").isLessThan(1f).or(metadataKey("topic").isEqualTo("news"))));
  private static final List<MetadataStorageConfig> LAYOUTS =
      List.of(
          DefaultMetadataStorageConfig.defaultConfig(),
          new DefaultMetadataStorageConfig(
              MetadataStorageMode.COMBINED_JSONB,
              List.of("metadata JSONB NULL"),
              List.of("metadata"),
              "GIN"),
          new DefaultMetadataStorageConfig(
              MetadataStorageMode.COMBINED_JSONB,
              List.of("metadata JSONB NULL"),
              List.of("(metadata->'author')"),
              "BTREE"),
          new DefaultMetadataStorageConfig(
              MetadataStorageMode.COLUMN_PER_KEY,
              List.of("author text NULL", "published int NULL", "rating float8", "topic varchar"),
              List.of("author", "published"),
              "BTREE"));

  void run() {
    for (MetadataStorageConfig layout : LAYOUTS) {
      System.out.println("== LangChain4j, " + layout.storageMode() + " " + layout.indexes());
      changeAndSearch(fresh().metadataStorageConfig(layout).build());
      PgVectorEmbeddingStore hybrid =
          fresh()
              .metadataStorageConfig(layout)
              .searchMode(SearchMode.HYBRID)
              .textSearchConfig(layout.indexType() == null ? "simple" : "english")
              .build();
      searchBothWays(hybrid);
    }
    searchMany();
  }

  private void changeAndSearch(PgVectorEmbeddingStore store) {
    add(store, Article.range(0, 30));
    show("nearest", store, request());
    show("above 0.8", store, request().maxResults(30).minScore(0.8));
    EmbeddingMatch<TextSegment> first = store.search(request().build()).matches().getFirst();
    TextSegment segment = first.embedded();
    Database.show(
        "segment", () -> segment.text() + " " + new TreeMap<>(segment.metadata().toMap()));
    Database.show("has its embedding", () -> first.embedding().equals(embed(segment.text())));
    FILTERS.forEach((name, filter) -> show(name, store, request().filter(filter)));
    store.add(new Article(3).id(), embed(QUERY + " n3"));
    store.remove(new Article(12).id());
    store.removeAll(List.of(new Article(27).id(), new Article(99).id()));
    show("after an upsert and a delete", store, request());
    store.removeAll(metadataKey("published").isGreaterThanOrEqualTo(2004));
    database.showCount("rows after a delete by filter", TABLE);
    store.removeAll();
    show("after a delete of all", store, request());
  }

  private void searchBothWays(PgVectorEmbeddingStore store) {
    database.showIndexes(TABLE);
    add(store, Article.range(0, 30));
    show("hybrid", store, request().query("fox"));
    show("hybrid, stemmed", store, request().query("hunting gardens"));
    show("hybrid, filtered", store, request().query("river").filter(FILTERS.get("between")));
    show("hybrid, above 0.02", store, request().query("dog river").minScore(0.02));
  }

  /// An index may miss neighbours among many rows, so this prints only the nearest one.
  private void searchMany() {
    System.out.println("== LangChain4j, many rows");
    add(builder().dropTableFirst(true).build(), Article.range(0, 3000));
    // The second start finds the table, and builds the index on its rows.
    PgVectorEmbeddingStore store = builder().useIndex(true).indexListSize(10).build();
    database.jdbc().execute("ANALYZE " + TABLE);
    var request = request().queryEmbedding(embed(new Article(1234).text())).build();
    Database.show("nearest", () -> store.search(request).matches().getFirst().embedded().text());
    Database.show(
        "uses the index", () -> database.uses(TABLE + "_ivfflat", () -> store.search(request)));
  }

  private DatasourceBuilder builder() {
    return PgVectorEmbeddingStore.datasourceBuilder()
        .datasource(database.source())
        .table(TABLE)
        .dimension(Article.DIMENSIONS);
  }

  private DatasourceBuilder fresh() {
    return builder().dropTableFirst(true).useIndex(true).indexListSize(10);
  }

  private static void add(PgVectorEmbeddingStore store, List<Article> articles) {
    store.addAll(
        articles.stream().map(Article::id).toList(),
        articles.stream().map(it -> embed(it.text())).toList(),
        articles.stream()
            .map(it -> TextSegment.from(it.text(), new Metadata(it.metadata())))
            .toList());
  }

  private static Embedding embed(String text) {
    return Embedding.from(Article.embed(text));
  }

  private static EmbeddingSearchRequestBuilder request() {
    return EmbeddingSearchRequest.builder().queryEmbedding(embed(QUERY)).maxResults(5);
  }

  private static void show(
      String what, PgVectorEmbeddingStore store, EmbeddingSearchRequestBuilder request) {
    Database.show(
        what,
        () ->
            store.search(request.build()).matches().stream()
                .map(it ->
                    String.format(
                        Locale.ROOT, "%d %.3f", Article.numberOf(it.embeddingId()), it.score()))
                .toList());
  }
}
