-- Everyday queries on schema.sql, in the forms that Rails, Django, Hibernate and Prisma generate and
-- that people write. The statements before the first name run once on each connection. Each query
-- runs in a transaction that is rolled back, and its last statement is the one that counts. Every
-- query has one right answer: no ORDER BY leaves a tie that the result would show.

SET search_path = everyday;
SET TimeZone = 'UTC';
PREPARE page (int, int) AS SELECT * FROM post ORDER BY at DESC, id DESC LIMIT $1 OFFSET $2;
PREPARE of_author (bigint) AS SELECT * FROM post WHERE author = $1 ORDER BY id DESC LIMIT 10;
PREPARE search (bigint, text) AS
  SELECT id FROM post WHERE ($1 IS NULL OR author = $1) AND ($2 IS NULL OR slug = $2);
PREPARE of_posts (bigint[]) AS SELECT * FROM comment WHERE post_id = ANY ($1);

---- Pages of one table

-- name: page_newest
SELECT * FROM post ORDER BY at DESC, id DESC LIMIT 20;

-- name: page_oldest
SELECT * FROM post ORDER BY at, id LIMIT 20;

-- name: page_mixed_directions
SELECT * FROM post ORDER BY at DESC, id ASC LIMIT 20;

-- name: page_by_score_then_title
SELECT id, title, score FROM post ORDER BY score DESC, title LIMIT 20;

-- name: page_with_offset
SELECT * FROM post ORDER BY at DESC, id DESC LIMIT 20 OFFSET 100;

-- name: page_with_filter
SELECT "post".* FROM "post" WHERE "post"."status" = 'published' ORDER BY "post"."at" DESC,
  "post"."id" DESC LIMIT 25;

-- name: page_of_category
SELECT * FROM post WHERE category_id = 3 ORDER BY at DESC, id DESC LIMIT 20;

-- name: page_of_prolific_author
SELECT * FROM post WHERE author = 1 ORDER BY at DESC, id DESC LIMIT 20;

-- name: page_of_rare_author_by_id
SELECT * FROM post WHERE author = 42 ORDER BY id DESC LIMIT 10;

-- name: page_of_prolific_author_by_id
SELECT * FROM post WHERE author = 1 ORDER BY id DESC LIMIT 10;

-- name: page_of_several_categories
SELECT * FROM post WHERE category_id IN (2, 3, 5) ORDER BY at DESC, id DESC LIMIT 20;

-- name: page_nulls_last
SELECT id, published_at FROM post ORDER BY published_at DESC NULLS LAST, id DESC LIMIT 20;

-- name: page_nulls_excluded
SELECT id, published_at FROM post WHERE published_at IS NOT NULL ORDER BY published_at NULLS FIRST,
  id LIMIT 20;

-- name: page_by_name
SELECT m1_0.id, m1_0.email, m1_0.name FROM member m1_0 WHERE m1_0.active ORDER BY m1_0.name, m1_0.id
  OFFSET 20 ROWS FETCH FIRST 20 ROWS ONLY;

-- name: page_by_expression
SELECT id, email FROM member ORDER BY lower(email), id LIMIT 20;

-- name: page_with_ties
SELECT score FROM post ORDER BY score DESC FETCH FIRST 15 ROWS WITH TIES;

-- name: page_in_subquery
SELECT s.id, upper(s.title) FROM (SELECT * FROM post WHERE status <> 'draft') s ORDER BY s.at DESC,
  s.id DESC LIMIT 20;

-- name: page_in_cte
WITH visible AS (SELECT * FROM post WHERE status = 'published') SELECT id, title FROM visible
  ORDER BY at DESC, id DESC LIMIT 20;

-- name: first_record
SELECT "post".* FROM "post" ORDER BY "post"."id" ASC LIMIT 1;

-- name: last_record
SELECT "post".* FROM "post" ORDER BY "post"."id" DESC LIMIT 1;

-- name: any_record
SELECT 1 AS one FROM "post" WHERE "post"."status" = 'published' LIMIT 1;

-- name: count_of_a_page
SELECT COUNT(*) FROM (SELECT 1 AS one FROM "post" WHERE "post"."category_id" = 4 LIMIT 100)
  subquery_for_count;

-- name: first_and_last_time
SELECT min(at), max(at) FROM post;

-- name: last_time_of_author
SELECT max(at) FROM post WHERE author = 1;

-- name: by_unique_key
SELECT * FROM post WHERE slug = 'post-777' LIMIT 1;

-- name: by_expression
SELECT * FROM member WHERE lower(email) = lower('User42@Example.com');

-- name: by_prefix
SELECT id, slug FROM post WHERE slug >= 'post-12' AND slug < 'post-13' ORDER BY slug LIMIT 10;

-- name: preload_by_keys
SELECT "comment".* FROM "comment" WHERE "comment"."post_id" IN (4, 8, 12, 16, 20, 24, 28, 32, 36,
  40);

-- name: by_either_key
SELECT id FROM post WHERE slug = 'post-9' OR author = 42 OR id = 77;

---- Keyset pages

-- name: keyset_by_id
SELECT * FROM post WHERE id > 1000 ORDER BY id LIMIT 100;

-- name: keyset_row_comparison
SELECT * FROM post WHERE (at, id) < ('2024-12-30 06:00:00+00', 2000) ORDER BY at DESC, id DESC
  LIMIT 20;

-- name: keyset_spelled_with_or
SELECT * FROM post WHERE at <= '2024-12-30 06:00:00+00' AND (at < '2024-12-30 06:00:00+00' OR id <
  2000) ORDER BY at DESC, id DESC LIMIT 20;

-- name: keyset_only_or
SELECT * FROM post WHERE at < '2024-12-30 22:00:00+00' OR (at = '2024-12-30 22:00:00+00' AND id <
  2000) ORDER BY at DESC, id DESC LIMIT 20;

-- name: keyset_of_category
SELECT * FROM post WHERE category_id = 3 AND (at, id) < ('2024-12-30 12:00:00+00', 2000) ORDER BY at
  DESC, id DESC LIMIT 20;

-- name: keyset_composite_key
SELECT * FROM post_tag WHERE (post_id, tag_id) > (1000, 1) ORDER BY post_id, tag_id LIMIT 50;

-- name: keyset_prisma_cursor
SELECT id, title FROM post WHERE id <= (SELECT id FROM post WHERE slug = 'post-3000') ORDER BY id
  DESC LIMIT 20 OFFSET 1;

-- name: keyset_cursor_by_time
SELECT id, at FROM post WHERE at >= (SELECT at FROM post WHERE id = 500) ORDER BY at, id LIMIT 20;

-- name: previous_and_next
SELECT (SELECT max(id) FROM post WHERE id < 2500), (SELECT min(id) FROM post WHERE id > 2500);

---- Pages through joins

-- name: join_page_by_id
SELECT p.id, p.title, m.name FROM post p JOIN member m ON m.id = p.author ORDER BY p.id DESC
  LIMIT 20;

-- name: join_page_by_time
SELECT p.id, p.title, m.name FROM post p INNER JOIN member m ON (p.author = m.id) ORDER BY p.at
  DESC, p.id DESC LIMIT 21;

-- name: join_page_of_three
SELECT c.id, c.body, p.title, m.name FROM comment c JOIN post p ON p.id = c.post_id JOIN member m ON
  m.id = c.author ORDER BY c.at DESC LIMIT 20;

-- name: join_page_with_lookup_table
SELECT p.id, c.name FROM category c JOIN post p ON p.category_id = c.id ORDER BY p.at DESC, p.id
  DESC LIMIT 20;

-- name: join_page_filtered_by_parent
SELECT p.id, p.title FROM post p JOIN member m ON m.id = p.author WHERE m.active AND m.karma > 300
  ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: join_page_ordered_by_parent
SELECT m.name, p.id FROM member m JOIN post p ON p.author = m.id WHERE m.id > 1 ORDER BY m.name,
  m.id, p.id LIMIT 20;

-- name: join_page_ordered_by_both_keys
SELECT p.id, c.id FROM post p JOIN comment c ON c.post_id = p.id ORDER BY p.id, c.id LIMIT 20;

-- name: join_page_ordered_by_equal_column
SELECT c.post_id, c.id, p.title FROM post p JOIN comment c ON c.post_id = p.id ORDER BY c.post_id
  DESC, c.id DESC LIMIT 20;

-- name: join_page_with_offset
SELECT p.id, m.email FROM post p JOIN member m ON m.id = p.author ORDER BY p.at DESC, p.id DESC
  LIMIT 20 OFFSET 60;

-- name: join_without_order
SELECT count(*) FROM (SELECT 1 FROM post p JOIN comment c ON c.post_id = p.id LIMIT 10) s;

-- name: left_join_page
SELECT p.id, m.name, f.bio FROM post p LEFT JOIN member m ON m.id = p.author LEFT JOIN profile f ON
  f.member_id = m.id ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: left_join_page_to_many
SELECT p.id, c.id FROM post p LEFT OUTER JOIN comment c ON c.post_id = p.id ORDER BY p.id DESC, c.id
  LIMIT 20;

-- name: right_join_page
SELECT m.id, f.city FROM profile f RIGHT JOIN member m ON f.member_id = m.id ORDER BY m.created_at
  DESC LIMIT 20;

-- name: left_join_missing
SELECT p.id FROM post p LEFT JOIN comment c ON c.post_id = p.id WHERE c.id IS NULL ORDER BY p.id
  DESC LIMIT 20;

-- name: self_join_page
SELECT c.id, parent.body FROM comment c LEFT JOIN comment parent ON parent.id = c.parent_id ORDER BY
  c.at DESC LIMIT 20;

-- name: page_then_children
SELECT p.id, c.id FROM (SELECT * FROM post ORDER BY at DESC, id DESC LIMIT 20) p LEFT JOIN comment c
  ON c.post_id = p.id ORDER BY p.at DESC, p.id DESC, c.id;

-- name: page_of_keys_then_rows
SELECT * FROM post WHERE id IN (SELECT id FROM post ORDER BY at DESC, id DESC LIMIT 20 OFFSET 40)
  ORDER BY at DESC, id DESC;

-- name: page_of_rare_tag
SELECT p.id, p.title FROM post p JOIN post_tag pt ON pt.post_id = p.id JOIN tag t ON t.id =
  pt.tag_id WHERE t.name = 'tag17' ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: page_of_common_tag
SELECT p.id, p.title FROM post p JOIN post_tag pt ON pt.post_id = p.id WHERE pt.tag_id = 1 ORDER BY
  p.id DESC LIMIT 20;

-- name: feed_by_join
SELECT p.id, p.at FROM post p JOIN follow f ON f.followee = p.author WHERE f.follower = 44 ORDER BY
  p.at DESC, p.id DESC LIMIT 20;

-- name: page_of_view
SELECT * FROM post_detail ORDER BY at DESC, id DESC LIMIT 20;

-- name: one_with_associations
SELECT p.id, m.name, c.id, a.name FROM post p JOIN member m ON m.id = p.author LEFT JOIN comment c
  ON c.post_id = p.id LEFT JOIN member a ON a.id = c.author WHERE p.slug = 'post-400';

-- name: comments_on_posts_of_team
SELECT count(*) FROM comment c JOIN post p ON p.id = c.post_id JOIN member m ON m.id = p.author
  WHERE m.team_id = 14;

---- EXISTS and IN

-- name: exists_page
SELECT * FROM post p WHERE EXISTS (SELECT 1 FROM comment c WHERE c.post_id = p.id) ORDER BY id DESC
  LIMIT 20;

-- name: exists_page_of_members
SELECT * FROM member m WHERE EXISTS (SELECT 1 FROM post p WHERE p.author = m.id AND p.status =
  'published') ORDER BY id DESC LIMIT 20;

-- name: exists_page_by_time
SELECT p.id FROM post p WHERE EXISTS (SELECT 1 AS "a" FROM post_tag u0 WHERE u0.post_id = p.id AND
  u0.tag_id = 1 LIMIT 1) ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: not_exists_page
SELECT m.id FROM member m WHERE NOT EXISTS (SELECT 1 FROM post p WHERE p.author = m.id) ORDER BY
  m.id DESC LIMIT 10;

-- name: exists_and_not_exists
SELECT p.id FROM post p WHERE EXISTS (SELECT 1 FROM post_tag t WHERE t.post_id = p.id) AND NOT
  EXISTS (SELECT 1 FROM comment c WHERE c.post_id = p.id) ORDER BY p.id DESC LIMIT 20;

-- name: exists_under_or
SELECT p.id FROM post p WHERE p.status = 'draft' OR EXISTS (SELECT 1 FROM comment c WHERE c.post_id
  = p.id) ORDER BY p.id DESC LIMIT 20;

-- name: exists_nested
SELECT m.id FROM member m WHERE EXISTS (SELECT 1 FROM post p WHERE p.author = m.id AND EXISTS
  (SELECT 1 FROM post_tag t WHERE t.post_id = p.id)) ORDER BY m.id DESC LIMIT 10;

-- name: exists_as_column
SELECT p.id, EXISTS (SELECT 1 FROM comment c WHERE c.post_id = p.id) AS discussed FROM post p
  ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: exists_for_prolific_author
SELECT m.name FROM member m WHERE m.id = 1 AND EXISTS (SELECT 1 FROM post p WHERE p.author = m.id);

-- name: exists_alone
SELECT EXISTS (SELECT 1 FROM post p JOIN comment c ON c.post_id = p.id WHERE p.status =
  'published');

-- name: in_page
SELECT id, title FROM post WHERE author IN (SELECT id FROM member WHERE active) ORDER BY at DESC, id
  DESC LIMIT 20;

-- name: in_prisma_relation_filter
SELECT p.id FROM post p WHERE (p.id) IN (SELECT t0.id FROM post AS t0 INNER JOIN member AS j0 ON
  (j0.id) = (t0.author) WHERE j0.email = 'user42@example.com' AND t0.id IS NOT NULL) ORDER BY p.id
  ASC LIMIT 10 OFFSET 0;

-- name: feed_by_in
SELECT id, at FROM post WHERE author IN (SELECT followee FROM follow WHERE follower = 44) ORDER BY
  at DESC, id DESC LIMIT 20;

-- name: feed_with_own_posts
SELECT id FROM post WHERE author IN (SELECT followee FROM follow WHERE follower = 44 UNION SELECT
  44) ORDER BY at DESC, id DESC LIMIT 20;

-- name: not_in_short_list
SELECT id FROM post WHERE author NOT IN (SELECT followee FROM follow WHERE follower = 44) ORDER BY
  id DESC LIMIT 20;

---- Grouping and DISTINCT

-- name: group_page_with_left_join
SELECT m.id, m.name, count(p.id) FROM member m LEFT JOIN post p ON p.author = m.id GROUP BY m.id
  ORDER BY m.id LIMIT 20;

-- name: group_page_descending
SELECT m.id, m.name, count(p.id), max(p.at) FROM member m LEFT JOIN post p ON p.author = m.id
  GROUP BY m.id ORDER BY m.id DESC LIMIT 20;

-- name: group_page_of_posts
SELECT p.id, p.title, COUNT(c.id) AS comments FROM post p LEFT OUTER JOIN comment c ON (p.id =
  c.post_id) GROUP BY p.id ORDER BY p.id DESC LIMIT 20;

-- name: group_page_by_all_columns
SELECT p.id, p.title, p.at, count(c.id) FROM post p LEFT JOIN comment c ON c.post_id = p.id GROUP BY
  p.id, p.title, p.at ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: group_page_with_two_joins
SELECT p.id, count(DISTINCT c.id), count(DISTINCT t.tag_id) FROM post p LEFT JOIN comment c ON
  c.post_id = p.id LEFT JOIN post_tag t ON t.post_id = p.id GROUP BY p.id ORDER BY p.id LIMIT 20;

-- name: group_page_with_array
SELECT p.id, array_agg(t.name ORDER BY t.name) FROM post p JOIN post_tag pt ON pt.post_id = p.id
  JOIN tag t ON t.id = pt.tag_id GROUP BY p.id ORDER BY p.id DESC LIMIT 20;

-- name: group_page_of_one_table
SELECT post_id, count(*) FROM comment GROUP BY post_id ORDER BY post_id DESC LIMIT 20;

-- name: group_page_with_having
SELECT author, sum(score) FROM post WHERE author > 10 GROUP BY author HAVING count(*) > 5 ORDER BY
  author LIMIT 10;

-- name: group_for_listed_keys
SELECT post_id, count(*) FROM comment WHERE post_id IN (4, 8, 15, 16, 400) GROUP BY post_id;

-- name: group_recent_by_hour
SELECT date_trunc('hour', at), count(*) FROM post WHERE at >= '2024-12-30 20:00:00+00' GROUP BY 1
  ORDER BY 1;

-- name: group_whole_table
SELECT category_id, count(*), max(score) FROM post GROUP BY category_id ORDER BY category_id;

-- name: group_top_by_count
SELECT m.id, count(*) FROM member m JOIN comment c ON c.author = m.id GROUP BY m.id ORDER BY
  count(*) DESC, m.id LIMIT 10;

-- name: count_all
SELECT COUNT(*) FROM post WHERE status = 'published';

-- name: distinct_page
SELECT DISTINCT post_id FROM comment ORDER BY post_id LIMIT 20;

-- name: distinct_page_through_join
SELECT DISTINCT p.id FROM post p JOIN comment c ON c.post_id = p.id ORDER BY p.id DESC LIMIT 20;

-- name: distinct_rails_eager_load
SELECT DISTINCT p.at AS alias_0, p.id FROM post p LEFT OUTER JOIN comment c ON c.post_id = p.id
  ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: distinct_whole_rows
SELECT DISTINCT p.* FROM post p INNER JOIN post_tag t ON t.post_id = p.id ORDER BY p.id LIMIT 20;

-- name: distinct_on_page
SELECT DISTINCT ON (post_id) post_id, id, body FROM comment ORDER BY post_id, at DESC LIMIT 20;

-- name: distinct_on_backwards
SELECT DISTINCT ON (author) author, id, at FROM post ORDER BY author DESC, at DESC LIMIT 10;

-- name: distinct_on_listed_keys
SELECT DISTINCT ON (author) author, id FROM post WHERE author IN (2, 3, 5, 8) ORDER BY author, at
  DESC, id;

---- Windows

-- name: window_numbered_page
SELECT id, row_number() OVER (ORDER BY id) FROM post ORDER BY id LIMIT 20;

-- name: window_previous_row
SELECT id, at - lag(at) OVER (ORDER BY at DESC) FROM comment ORDER BY at DESC LIMIT 20;

-- name: window_running_sum
SELECT id, sum(score) OVER (ORDER BY at, id) FROM post ORDER BY at, id LIMIT 20;

-- name: window_rank
SELECT rank() OVER (ORDER BY score DESC), score FROM post ORDER BY score DESC LIMIT 20;

-- name: window_partitioned_page
SELECT post_id, id, count(*) OVER (PARTITION BY post_id) FROM comment ORDER BY post_id, id LIMIT 20;

-- name: window_as_limit
SELECT id FROM (SELECT id, row_number() OVER (ORDER BY id DESC) AS n FROM post) s WHERE n <= 20
  ORDER BY id DESC;

-- name: window_django_sliced_prefetch
SELECT id, author FROM (SELECT id, author, row_number() OVER (PARTITION BY author ORDER BY at DESC,
  id DESC) AS qual0 FROM post WHERE author IN (2, 3, 4, 5)) qualify WHERE qual0 <= 3 ORDER BY
  author, id;

-- name: window_view_for_one_key
SELECT * FROM ranked_post WHERE author = 42 AND place <= 3 ORDER BY place;

-- name: window_total_of_page
SELECT id, count(*) OVER () FROM post WHERE author = 42 ORDER BY at DESC, id DESC LIMIT 5;

---- Unions

-- name: union_view_page
SELECT * FROM activity ORDER BY at DESC, id DESC LIMIT 20;

-- name: union_view_page_by_time
SELECT at FROM activity ORDER BY at DESC LIMIT 20;

-- name: union_view_keyset
SELECT at FROM activity WHERE at < '2024-12-30 12:00:00+00' ORDER BY at DESC LIMIT 20;

-- name: union_view_of_author
SELECT * FROM activity WHERE author = 42 ORDER BY at DESC, id LIMIT 10;

-- name: union_view_one_branch
SELECT id FROM activity WHERE kind = 'comment' ORDER BY id DESC LIMIT 20;

-- name: union_view_latest
SELECT max(at) FROM activity;

-- name: union_view_page_with_join
SELECT a.at, m.name FROM activity a JOIN member m ON m.id = a.author ORDER BY a.at DESC, a.id DESC
  LIMIT 20;

-- name: union_all_page
SELECT id FROM post UNION ALL SELECT id FROM comment ORDER BY id DESC LIMIT 20;

-- name: union_all_without_order
SELECT count(*) FROM (SELECT id FROM post UNION ALL SELECT id FROM comment LIMIT 20) s;

-- name: union_of_pages
(SELECT id, at FROM post ORDER BY at DESC, id DESC LIMIT 10) UNION ALL (SELECT id, at FROM comment
  ORDER BY at DESC LIMIT 10) ORDER BY at DESC, id DESC LIMIT 10;

-- name: union_distinct_of_keys
SELECT id FROM post WHERE author = 42 UNION SELECT post_id FROM comment WHERE author = 42 ORDER BY 1
  DESC LIMIT 20;

---- Partitions

-- name: partition_page_newest
SELECT * FROM event ORDER BY at DESC LIMIT 20;

-- name: partition_page_with_tie_break
SELECT * FROM event ORDER BY at, id LIMIT 20;

-- name: partition_page_by_id
SELECT * FROM event ORDER BY id DESC LIMIT 20;

-- name: partition_keyset_across_bound
SELECT * FROM event WHERE at < '2024-07-01 02:00:00+00' ORDER BY at DESC LIMIT 50;

-- name: partition_page_with_filter
SELECT id FROM event WHERE kind = 'vote' ORDER BY at DESC LIMIT 20;

-- name: partition_page_of_member
SELECT * FROM event WHERE member_id = 42 ORDER BY at DESC LIMIT 5;

-- name: partition_first_and_last
SELECT min(at), max(at), max(id) FROM event;

-- name: partition_page_with_join
SELECT e.id, m.name FROM event e JOIN member m ON m.id = e.member_id ORDER BY e.at DESC LIMIT 20;

-- name: partition_group_page
SELECT member_id, count(*) FROM event GROUP BY member_id ORDER BY member_id LIMIT 10;

-- name: partition_with_default_page
SELECT * FROM notification ORDER BY id DESC LIMIT 20;

-- name: partition_with_default_pruned
SELECT * FROM notification WHERE kind IN ('reply', 'badge') ORDER BY id DESC LIMIT 20;

-- name: partition_unseen_of_member
SELECT count(*) FROM notification WHERE member_id = 42 AND NOT seen;

---- LATERAL and sub-queries for each row

-- name: lateral_newest_two
SELECT m.id, p.id FROM member m, LATERAL (SELECT * FROM post WHERE author = m.id ORDER BY at DESC
  LIMIT 2) p WHERE m.id <= 250;

-- name: lateral_left_page
SELECT m.id, p.title FROM member m LEFT JOIN LATERAL (SELECT title FROM post WHERE author = m.id
  ORDER BY at DESC, id DESC LIMIT 1) p ON true ORDER BY m.id LIMIT 20;

-- name: lateral_for_each_category
SELECT c.id, p.id FROM category c CROSS JOIN LATERAL (SELECT id FROM post WHERE category_id = c.id
  ORDER BY at DESC, id DESC LIMIT 3) p;

-- name: lateral_aggregate
SELECT p.id, s.n, s.last FROM post p CROSS JOIN LATERAL (SELECT count(*) AS n, max(at) AS last FROM
  comment WHERE post_id = p.id) s ORDER BY p.at DESC, p.id DESC LIMIT 20;

-- name: lateral_prisma_json
SELECT p.id, j.data FROM post p LEFT JOIN LATERAL (SELECT COALESCE(jsonb_agg(t.o ORDER BY t.id),
  '[]') AS data FROM (SELECT c.id, jsonb_build_object('id', c.id, 'body', c.body) AS o FROM comment
  c WHERE c.post_id = p.id ORDER BY c.id LIMIT 3) t) j ON true ORDER BY p.id DESC LIMIT 20;

-- name: lateral_feed
SELECT p.id FROM follow f, LATERAL (SELECT id, at FROM post WHERE author = f.followee ORDER BY at
  DESC LIMIT 10) p WHERE f.follower = 42 ORDER BY p.at DESC, p.id DESC LIMIT 10;

-- name: lateral_twice
SELECT m.id, p.id, c.id FROM member m JOIN LATERAL (SELECT id FROM post WHERE author = m.id ORDER BY
  at DESC LIMIT 2) p ON true LEFT JOIN LATERAL (SELECT id FROM comment WHERE post_id = p.id ORDER BY
  id LIMIT 1) c ON true WHERE m.team_id = 14;

-- name: lateral_over_array
SELECT a, p.id FROM unnest(ARRAY[1, 2, 3]) a, LATERAL (SELECT id FROM post WHERE author = a ORDER BY
  at DESC LIMIT 2) p;

-- name: lateral_into_union_view
SELECT m.id, a.at FROM member m, LATERAL (SELECT at FROM activity WHERE author = m.id ORDER BY at
  DESC LIMIT 2) a WHERE m.id BETWEEN 11 AND 20;

-- name: lateral_into_partitions
SELECT m.id, e.at FROM member m, LATERAL (SELECT at FROM event WHERE member_id = m.id ORDER BY at
  DESC LIMIT 1) e WHERE m.id <= 20;

-- name: scalar_count
SELECT p.id, (SELECT count(*) FROM comment c WHERE c.post_id = p.id) FROM post p ORDER BY p.at DESC,
  p.id DESC LIMIT 20;

-- name: scalar_django_subquery
SELECT m.id, (SELECT u0.title FROM post u0 WHERE u0.author = (m.id) ORDER BY u0.at DESC LIMIT 1) AS
  newest FROM member m ORDER BY m.id LIMIT 20;

-- name: scalar_max
SELECT m.id, (SELECT max(at) FROM post WHERE author = m.id) FROM member m WHERE m.id <= 20;

-- name: scalar_in_filter
SELECT p.id FROM post p WHERE (SELECT count(*) FROM comment c WHERE c.post_id = p.id) > 2 ORDER BY
  p.id DESC LIMIT 20;

-- name: scalar_in_join_condition
SELECT m.id, p.id FROM member m JOIN post p ON p.id = (SELECT id FROM post WHERE author = m.id
  ORDER BY at DESC LIMIT 1) WHERE m.id <= 20;

-- name: scalar_array
SELECT p.id, ARRAY(SELECT t.name FROM post_tag pt JOIN tag t ON t.id = pt.tag_id WHERE pt.post_id =
  p.id ORDER BY t.name) FROM post p ORDER BY p.id DESC LIMIT 20;

-- name: scalar_for_all_rows
SELECT sum((SELECT count(*) FROM comment c WHERE c.author = m.id)) FROM member m;

---- Values of an outer row that reach an index

-- name: outer_array_of_subquery
SELECT id FROM post WHERE author = ANY (ARRAY(SELECT followee FROM follow WHERE follower = 44));

-- name: outer_array_of_aggregate
SELECT id FROM post WHERE id = ANY ((SELECT array_agg(post_id) FROM comment WHERE author =
  42)::bigint[]);

-- name: outer_array_of_columns
SELECT m.id, o.name FROM member m JOIN member o ON o.id = ANY (ARRAY[m.id, m.invited_by]) WHERE
  m.team_id = 14;

-- name: outer_in_list_of_columns
SELECT c.id, o.id FROM comment c JOIN comment o ON o.id IN (c.id, c.parent_id) WHERE c.post_id =
  400;

-- name: outer_unnest
SELECT p.id, u.n FROM unnest(ARRAY[30, 10, 20]::bigint[]) WITH ORDINALITY u (id, n) JOIN post p ON
  p.id = u.id ORDER BY u.n;

-- name: outer_values
SELECT p.id FROM (VALUES ('post-5'), ('post-6'), ('none')) v (slug) JOIN post p ON p.slug = v.slug;

-- name: outer_scalar_subquery
SELECT id FROM post WHERE author = (SELECT id FROM member WHERE email = 'user42@example.com');

-- name: outer_range
SELECT p.id, c.id FROM post p JOIN comment c ON c.at BETWEEN p.at AND p.at + interval '2 minutes'
  WHERE p.author = 42;

-- name: outer_range_of_series
SELECT h, count(p.id) FROM generate_series(timestamptz '2024-12-30 18:00:00+00',
  '2024-12-30 20:00:00+00', interval '1 hour') h LEFT JOIN post p ON p.at >= h AND p.at < h +
  interval '1 hour' GROUP BY h ORDER BY h;

-- name: outer_equality_and_range
SELECT p.id, count(q.id) FROM post p LEFT JOIN post q ON q.category_id = p.category_id AND q.at >
  p.at - interval '1 hour' AND q.at < p.at WHERE p.author = 42 GROUP BY p.id;

-- name: outer_range_with_limit
SELECT p.id, (SELECT n.at FROM post n WHERE n.at > p.at ORDER BY n.at LIMIT 1) FROM post p WHERE
  p.author = 42;

-- name: outer_range_in_exists
SELECT p.id FROM post p WHERE p.author = 42 AND NOT EXISTS (SELECT 1 FROM post q WHERE q.author =
  p.author AND q.at > p.at);

-- name: outer_or
SELECT f.follower, f.followee FROM member m JOIN follow f ON f.follower = m.id OR f.followee = m.id
  WHERE m.email = 'user42@example.com';

-- name: outer_or_in_left_join
SELECT c.id, r.id FROM comment c LEFT JOIN comment r ON r.parent_id = c.id OR r.id = c.parent_id
  WHERE c.post_id = 400;

-- name: outer_or_in_exists
SELECT m.id FROM member m WHERE m.team_id = 14 AND EXISTS (SELECT 1 FROM comment c WHERE c.author =
  m.id OR c.post_id = m.id);

-- name: outer_expression
SELECT m.id FROM (VALUES ('USER7@example.com'), ('User8@example.com')) v (email) JOIN member m ON
  lower(m.email) = lower(v.email);

-- name: outer_of_other_type
SELECT c.id, p.title FROM category c JOIN post p ON p.id = c.id * 10;

-- name: outer_into_union_view
SELECT a.kind, a.id FROM member m JOIN activity a ON a.author = m.id WHERE m.email =
  'user42@example.com';

-- name: outer_into_union_view_left
SELECT m.id, count(a.id) FROM member m LEFT JOIN activity a ON a.author = m.id WHERE m.team_id = 14
  GROUP BY m.id;

-- name: outer_into_union_view_exists
SELECT m.id FROM member m WHERE EXISTS (SELECT 1 FROM activity a WHERE a.author = m.id) ORDER BY
  m.id DESC LIMIT 20;

-- name: outer_into_grouping_view_by_key
SELECT m.name, s.posts FROM member m JOIN author_summary s ON s.author = m.id WHERE m.id = 42;

-- name: outer_into_grouping_view
SELECT m.name, s.posts, s.last_at FROM member m LEFT JOIN author_summary s ON s.author = m.id WHERE
  m.email = 'user42@example.com';

-- name: outer_into_grouping_view_page
SELECT m.id, s.posts FROM member m LEFT JOIN author_summary s ON s.author = m.id ORDER BY m.id DESC
  LIMIT 20;

-- name: outer_into_prisma_count
SELECT p.id, COALESCE(a.n, 0) FROM post p LEFT JOIN (SELECT post_id, COUNT(*) AS n FROM comment
  WHERE 1=1 GROUP BY post_id) a ON p.id = a.post_id ORDER BY p.id LIMIT 20;

-- name: outer_into_join_view
SELECT d.title, d.author_name FROM comment c JOIN post_detail d ON d.id = c.post_id WHERE c.author =
  42;

-- name: outer_into_nested_join
SELECT p.id, t.name FROM post p LEFT JOIN (post_tag pt JOIN tag t ON t.id = pt.tag_id) ON pt.post_id
  = p.id WHERE p.author = 42;

-- name: outer_into_partitions
SELECT e.id FROM member m JOIN event e ON e.member_id = m.id WHERE m.email = 'user42@example.com';

-- name: outer_into_partitions_by_range
SELECT p.id, count(e.id) FROM post p LEFT JOIN event e ON e.member_id = p.author AND e.at > p.at -
  interval '200 days' WHERE p.id BETWEEN 101 AND 110 GROUP BY p.id;

-- name: outer_into_partitions_with_default
SELECT m.id, n.id FROM member m LEFT JOIN notification n ON n.member_id = m.id AND NOT n.seen WHERE
  m.team_id = 14;

-- name: recursive_ancestors
WITH RECURSIVE up AS (SELECT id, invited_by FROM member WHERE id = 140 UNION ALL SELECT m.id,
  m.invited_by FROM member m JOIN up ON m.id = up.invited_by) SELECT id FROM up;

-- name: recursive_thread
WITH RECURSIVE thread AS (SELECT id, 0 AS depth FROM comment WHERE id = 397 UNION ALL SELECT c.id,
  t.depth + 1 FROM thread t JOIN comment c ON c.parent_id = t.id) SELECT * FROM thread;

---- Joins that cannot change the result

-- name: removable_left_join
SELECT count(*) FROM team t LEFT JOIN post p ON p.id = t.id WHERE t.id <= 40;

-- name: removable_joins_of_view
SELECT id, title FROM post_detail WHERE author = 42;

-- name: removable_joins_under_count
SELECT count(*) FROM post_detail;

-- name: removable_chain
SELECT c.id FROM comment c LEFT JOIN post p ON p.id = c.post_id LEFT JOIN member m ON m.id =
  p.author ORDER BY c.at DESC LIMIT 20;

-- name: removable_grouping_view
SELECT m.name FROM member m LEFT JOIN author_summary s ON s.author = m.id WHERE m.team_id = 14;

-- name: removable_distinct_subquery
SELECT m.id FROM member m LEFT JOIN (SELECT DISTINCT author FROM comment) c ON c.author = m.id
  ORDER BY m.id LIMIT 20;

-- name: removable_unused_subquery
SELECT id FROM (SELECT p.id, (SELECT count(*) FROM comment c WHERE c.body = p.title) FROM post p
  WHERE p.author = 42) s;

---- Policies and prepared statements

-- name: policy_page
SET LOCAL app.team = '14';
SET LOCAL ROLE pg_read_all_data;
SELECT * FROM document ORDER BY updated_at DESC, id LIMIT 10;

-- name: policy_join
SET LOCAL app.team = '14';
SET LOCAL ROLE pg_read_all_data;
SELECT t.name, count(*) FROM document d JOIN team t ON t.id = d.team_id GROUP BY t.name;

-- name: prepared_page
EXECUTE page(20, 40);

-- name: prepared_for_prolific_author
EXECUTE of_author(1);

-- name: prepared_for_rare_author
EXECUTE of_author(42);

-- name: prepared_optional_filter
EXECUTE search(NULL, 'post-777');

-- name: prepared_array
EXECUTE of_posts('{4,8,12,400}');

---- Changes and locks

-- name: delete_nothing_by_subquery
DELETE FROM comment WHERE post_id IN (SELECT id FROM post WHERE at < '2020-01-01' LIMIT 100);

-- name: delete_oldest_batch
DELETE FROM comment WHERE id IN (SELECT id FROM comment ORDER BY at, id LIMIT 50);

-- name: delete_by_array
DELETE FROM job WHERE id = ANY (ARRAY(SELECT id FROM job WHERE done ORDER BY id LIMIT 50));

-- name: delete_using
DELETE FROM comment c USING post p WHERE p.id = c.post_id AND p.author = 47;

-- name: delete_with_exists
DELETE FROM post_tag t WHERE EXISTS (SELECT 1 FROM post p WHERE p.id = t.post_id AND p.author = 47);

-- name: delete_with_cascade
DELETE FROM post WHERE id = 400;

-- name: delete_from_partitions
DELETE FROM event WHERE member_id IN (SELECT id FROM member WHERE email = 'user42@example.com');

-- name: delete_in_cte
WITH old AS (SELECT id FROM job ORDER BY id LIMIT 20), gone AS (DELETE FROM job j USING old WHERE
  j.id = old.id RETURNING j.id) SELECT count(*) FROM gone;

-- name: update_page
UPDATE post SET status = 'hidden' WHERE id IN (SELECT id FROM post ORDER BY at DESC, id DESC
  LIMIT 20);

-- name: update_counter
UPDATE member m SET karma = (SELECT count(*) FROM post p WHERE p.author = m.id) WHERE m.team_id = 14
  RETURNING id, karma;

-- name: update_from_join
UPDATE comment c SET body = m.name FROM member m WHERE m.id = c.author AND m.email =
  'user42@example.com';

-- name: update_from_values
UPDATE post p SET score = v.score FROM (VALUES (10, 1), (20, 2), (30, 3)) v (id, score) WHERE p.id =
  v.id;

-- name: update_partitions_by_subquery
UPDATE notification SET seen = true WHERE member_id IN (SELECT followee FROM follow WHERE follower =
  44) AND NOT seen;

-- name: update_next_job
UPDATE job SET done = true WHERE id = (SELECT id FROM job WHERE NOT done AND run_at <= '2024-12-31'
  ORDER BY priority DESC, run_at LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id;

-- name: lock_next_jobs
SELECT id FROM job WHERE NOT done ORDER BY priority DESC, run_at, id LIMIT 5 FOR UPDATE SKIP LOCKED;

-- name: insert_for_followers
INSERT INTO notification SELECT -f.follower, 'digest', f.follower, false FROM follow f WHERE
  f.followee = 42 AND NOT EXISTS (SELECT 1 FROM notification n WHERE n.member_id = f.follower AND
  n.kind = 'digest');
