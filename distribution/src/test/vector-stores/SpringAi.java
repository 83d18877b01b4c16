import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.pgvector.PgVectorStore;
import org.springframework.ai.vectorstore.pgvector.PgVectorStore.PgDistanceType;
import org.springframework.ai.vectorstore.pgvector.PgVectorStore.PgIdType;
import org.springframework.ai.vectorstore.pgvector.PgVectorStore.PgIndexType;
import org.springframework.ai.vectorstore.pgvector.PgVectorStore.PgVectorStoreBuilder;

/// What an application does with Spring AI's `PgVectorStore`.
record SpringAi(Database database) {
  private static final String TABLE = PgVectorStore.DEFAULT_TABLE_NAME;
  private static final String QUERY = "owl hunts in the forest";
  private static final List<String> FILTERS =
      List.of(
          "author == 'Zoë'",
          "author == \"O'Neil\" && published >= 2003",
          "published < 2001 || rating > 4.2",
          "author in ['Ada', 'Zoë'] && published != 2002",
          "published nin [2000, 2001, 2002]",
          "NOT(author == 'Zoë' || rating < 2)",
          "(topic == 'news' || rating <= 0.5) && author != 'Ada'",
          "absent == true");

  private static final class Model implements EmbeddingModel {
    @Override
    public EmbeddingResponse call(EmbeddingRequest request) {
      List<String> texts = request.getInstructions();
      return new EmbeddingResponse(
          IntStream.range(0, texts.size())
              .mapToObj(i -> new Embedding(Article.embed(texts.get(i)), i))
              .toList());
    }

    @Override
    public float[] embed(Document document) {
      return Article.embed(document.getText());
    }
  }

  void run() {
    for (PgIndexType index : PgIndexType.values()) {
      for (PgDistanceType distance : PgDistanceType.values()) {
        System.out.println("== Spring AI, " + index + ", " + distance);
        changeAndSearch(start(fresh().indexType(index).distanceType(distance)));
      }
    }
    filter();
    validate();
    useOtherIds();
    searchMany();
  }

  private void changeAndSearch(PgVectorStore store) {
    database.showIndexes(TABLE);
    store.add(documents(Article.range(0, 30)));
    show("nearest", store, request());
    double threshold = store.getDistanceType() == PgDistanceType.EUCLIDEAN_DISTANCE ? 0.2 : 0.65;
    show("above " + threshold, store, request().topK(30).similarityThreshold(threshold));
    store.add(List.of(new Document(new Article(3).id(), QUERY + " n3", Map.of("topic", "owls"))));
    store.delete(List.of(new Article(12).id(), new Article(27).id(), new Article(99).id()));
    show("after an upsert and a delete", store, request());
  }

  private void filter() {
    System.out.println("== Spring AI, filters");
    PgVectorStore store = start(fresh());
    store.add(documents(Article.range(0, 30)));
    Document first = store.similaritySearch(QUERY).getFirst();
    Map<String, Object> metadata = new TreeMap<>(first.getMetadata());
    metadata.remove("distance");
    Database.show("document", () -> first.getText() + " " + metadata);
    for (String filter : FILTERS) {
      show(filter, store, request().filterExpression(filter));
    }
    store.delete("author == 'Ada' || published in [2001, 2005]");
    database.showCount("rows after a delete by filter", TABLE);
    show("nearest", store, request());
    Database.show("distances", () -> store.embeddingDistance(QUERY).size());
  }

  private void validate() {
    System.out.println("== Spring AI, validation");
    Database.show(
        "rows after a second start",
        () -> {
          start(builder().initializeSchema(true));
          return database.jdbc().queryForObject("SELECT count(*) FROM " + TABLE, Long.class);
        });
    showValidation("the same schema", builder().dimensions(Article.DIMENSIONS));
    showValidation("other dimensions", builder().dimensions(3));
    showValidation("no table", builder().vectorTableName("absent"));
    database.jdbc().execute("ALTER TABLE " + TABLE + " DROP COLUMN metadata");
    showValidation("a missing column", builder().dimensions(Article.DIMENSIONS));
    Database.show(
        "a vector of other dimensions",
        () -> {
          start(fresh().dimensions(3)).add(documents(Article.range(0, 1)));
          return "is stored";
        });
  }

  private static void showValidation(String what, PgVectorStoreBuilder builder) {
    Database.show(
        what,
        () -> {
          start(builder.vectorTableValidationsEnabled(true));
          return "is valid";
        });
  }

  private void useOtherIds() {
    for (PgIdType type : List.of(PgIdType.TEXT, PgIdType.INTEGER, PgIdType.BIGSERIAL)) {
      System.out.println("== Spring AI, ids of the type " + type);
      PgVectorStore store = start(fresh().schemaName("ai").vectorTableName("notes").idType(type));
      store.add(
          Article.range(0, 20).stream()
              .map(it -> new Document("" + it.number(), it.text(), it.metadata()))
              .toList());
      store.delete(List.of("12"));
      Database.show(
          "nearest", () -> store.similaritySearch(QUERY).stream().map(Document::getId).toList());
    }
  }

  /// An index may miss neighbours among many rows, so this prints only the nearest one.
  private void searchMany() {
    for (var distance :
        List.of(PgDistanceType.COSINE_DISTANCE, PgDistanceType.EUCLIDEAN_DISTANCE)) {
      System.out.println("== Spring AI, many rows, " + distance);
      PgVectorStore store = start(fresh().distanceType(distance));
      store.add(documents(Article.range(0, 3000)));
      database.jdbc().execute("ANALYZE " + TABLE);
      SearchRequest request = request().query(new Article(1234).text()).build();
      Database.show("nearest", () -> store.similaritySearch(request).getFirst().getText());
      Database.show(
          "uses the index",
          () ->
              database.uses(
                  PgVectorStore.DEFAULT_VECTOR_INDEX_NAME, () -> store.similaritySearch(request)));
    }
  }

  private PgVectorStoreBuilder builder() {
    return PgVectorStore.builder(database.jdbc(), new Model());
  }

  private PgVectorStoreBuilder fresh() {
    return builder().initializeSchema(true).removeExistingVectorStoreTable(true);
  }

  private static PgVectorStore start(PgVectorStoreBuilder builder) {
    PgVectorStore store = builder.build();
    store.afterPropertiesSet();
    return store;
  }

  private static List<Document> documents(List<Article> articles) {
    return articles.stream().map(it -> new Document(it.id(), it.text(), it.metadata())).toList();
  }

  private static SearchRequest.Builder request() {
    return SearchRequest.builder().query(QUERY).topK(5);
  }

  private static void show(String what, PgVectorStore store, SearchRequest.Builder request) {
    Database.show(
        what,
        () ->
            store.similaritySearch(request.build()).stream()
                .map(it ->
                    String.format(
                        Locale.ROOT, "%d %.3f", Article.numberOf(it.getId()), it.getScore()))
                .toList());
  }
}
