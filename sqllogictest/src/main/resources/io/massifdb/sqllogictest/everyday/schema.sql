-- The database of a forum, with 1,000 posts for each unit of :scale. It is made in the order of
-- pg_restore: tables, rows, keys and indexes, statistics. With psql: -v scale=400.
--
-- More data means more members and a longer history. A member, a post and a tag keep their number
-- of related rows, except member 1, who writes every tenth post, and tag 1, which is on every fifth.

DROP SCHEMA IF EXISTS everyday CASCADE;
CREATE SCHEMA everyday;
SET search_path = everyday;
SET TimeZone = 'UTC';

CREATE TABLE category (id int NOT NULL, parent_id int, name text NOT NULL);
CREATE TABLE team (id bigint NOT NULL, name text NOT NULL, plan text NOT NULL);
CREATE TABLE member (
  id bigint NOT NULL, team_id bigint, invited_by bigint, name varchar(100) NOT NULL,
  email varchar(200) NOT NULL, karma int NOT NULL, active boolean NOT NULL,
  created_at timestamptz NOT NULL);
CREATE TABLE profile (member_id bigint NOT NULL, bio text, city text);
CREATE TABLE follow (follower bigint NOT NULL, followee bigint NOT NULL);
CREATE TABLE post (
  id bigint NOT NULL, author bigint NOT NULL, category_id int NOT NULL, at timestamptz NOT NULL,
  published_at timestamptz, status varchar(20) NOT NULL, score int NOT NULL,
  slug varchar(100) NOT NULL, title text NOT NULL);
CREATE TABLE comment (
  id bigint NOT NULL, post_id bigint NOT NULL, author bigint NOT NULL, parent_id bigint,
  at timestamptz NOT NULL, body text NOT NULL);
CREATE TABLE tag (id int NOT NULL, name varchar(50) NOT NULL);
CREATE TABLE post_tag (post_id bigint NOT NULL, tag_id int NOT NULL);
CREATE TABLE job (
  id bigint NOT NULL, priority int NOT NULL, run_at timestamptz NOT NULL, done boolean NOT NULL);
CREATE TABLE document (
  id bigint NOT NULL, team_id bigint NOT NULL, updated_at timestamptz NOT NULL, title text NOT NULL);

CREATE TABLE event (
  id bigint NOT NULL, member_id bigint NOT NULL, kind text NOT NULL, at timestamptz NOT NULL)
  PARTITION BY RANGE (at);
CREATE TABLE event_q1 PARTITION OF event FOR VALUES FROM ('2024-01-01') TO ('2024-04-01');
CREATE TABLE event_q2 PARTITION OF event FOR VALUES FROM ('2024-04-01') TO ('2024-07-01');
CREATE TABLE event_q3 PARTITION OF event FOR VALUES FROM ('2024-07-01') TO ('2024-10-01');
CREATE TABLE event_q4 PARTITION OF event FOR VALUES FROM ('2024-10-01') TO ('2025-01-01');

CREATE TABLE notification (
  id bigint NOT NULL, kind text NOT NULL, member_id bigint NOT NULL, seen boolean NOT NULL)
  PARTITION BY LIST (kind);
CREATE TABLE notification_reply PARTITION OF notification FOR VALUES IN ('reply');
CREATE TABLE notification_mention PARTITION OF notification FOR VALUES IN ('mention', 'quote');
CREATE TABLE notification_other PARTITION OF notification DEFAULT;

CREATE VIEW activity AS
  SELECT 'post' AS kind, id, author, at FROM post
  UNION ALL
  SELECT 'comment', id, author, at FROM comment;
CREATE VIEW author_summary AS
  SELECT author, count(*) AS posts, max(at) AS last_at, sum(score) AS score FROM post GROUP BY author;
CREATE VIEW post_detail AS
  SELECT p.id, p.at, p.title, p.author, m.name AS author_name, c.name AS category, f.city
  FROM post p
  LEFT JOIN member m ON m.id = p.author
  LEFT JOIN category c ON c.id = p.category_id
  LEFT JOIN profile f ON f.member_id = p.author;
CREATE VIEW ranked_post AS
  SELECT id, author, at, row_number() OVER (PARTITION BY author ORDER BY at DESC, id DESC) AS place
  FROM post;

INSERT INTO category
  SELECT g, CASE WHEN g > 4 THEN g % 4 + 1 END, 'category ' || g FROM generate_series(1, 20) g;
INSERT INTO team
  SELECT g, 'team ' || g, CASE WHEN g % 5 = 0 THEN 'paid' ELSE 'free' END
  FROM generate_series(1, 10 * :scale) g;
INSERT INTO member
  SELECT g, CASE WHEN g % 7 <> 0 THEN g % (10 * :scale) + 1 END, CASE WHEN g > 3 THEN g / 3 END,
    'member ' || substr(md5(g::text), 1, 8), 'user' || g || '@example.com', g * 37 % 1000, g % 9 <> 0,
    timestamptz '2024-01-01' - (50 * :scale - g) * interval '1 hour'
  FROM generate_series(1, 50 * :scale) g;
INSERT INTO profile
  SELECT g, 'about member ' || g, CASE WHEN g % 4 <> 0 THEN 'city ' || g % 30 END
  FROM generate_series(1, 50 * :scale) g WHERE g % 3 <> 0;
INSERT INTO follow
  SELECT g, (g + k * k * 7) % (50 * :scale) + 1
  FROM generate_series(1, 50 * :scale) g, generate_series(1, 5) k ORDER BY 1, 2;
-- Two posts share each time, and members whose id ends in 0 have no posts.
INSERT INTO post
  SELECT g, CASE WHEN a % 10 = 0 THEN 1 ELSE a END, g / 7 % 20 + 1, t,
    CASE WHEN g % 13 <> 0 THEN t + g % 5 * interval '1 minute' END,
    CASE WHEN g % 13 = 0 THEN 'draft' WHEN g % 97 = 0 THEN 'hidden' ELSE 'published' END,
    g * 7907 % (100 * :scale), 'post-' || g, 'title ' || md5(g::text)
  FROM (
    SELECT g, g * 7919 % (50 * :scale) + 1 AS a,
      timestamptz '2024-12-31' - (1000 * :scale - g) / 2 * interval '1 minute' AS t
    FROM generate_series(1::bigint, 1000 * :scale) g) s;
-- Every fourth post has four comments, of which the last two answer the first.
INSERT INTO comment
  SELECT g, (g + 3) / 4 * 4, g * 104729 % (50 * :scale) + 1,
    CASE WHEN (g - 1) % 4 >= 2 THEN (g - 1) / 4 * 4 + 1 END,
    timestamptz '2024-12-31 00:05:10' - (1000 * :scale - g) * interval '30 seconds', 'comment ' || g
  FROM generate_series(1::bigint, 1000 * :scale) g;
INSERT INTO tag SELECT g, 'tag' || g FROM generate_series(1, 20 * :scale) g;
INSERT INTO post_tag
  SELECT g, g / 2 % (20 * :scale - 1) + 2 FROM generate_series(2, 1000 * :scale, 2) g
  UNION ALL
  SELECT g, 1 FROM generate_series(5, 1000 * :scale, 5) g ORDER BY 1, 2;
INSERT INTO job
  SELECT g, g % 3, timestamptz '2024-12-31' - (200 * :scale - g) * interval '1 minute', g % 4 <> 0
  FROM generate_series(1, 200 * :scale) g;
INSERT INTO document
  SELECT g, g % (10 * :scale) + 1, timestamptz '2024-12-31' - g * interval '1 minute', 'document ' || g
  FROM generate_series(1, 300 * :scale) g;
INSERT INTO event
  SELECT g, g * 7919 % (50 * :scale) + 1, (ARRAY['login', 'view', 'vote'])[g % 3 + 1],
    timestamptz '2024-01-01' + g * 31536000 / (500 * :scale) * interval '1 second'
  FROM generate_series(1::bigint, 500 * :scale) g;
INSERT INTO notification
  SELECT g, (ARRAY['reply', 'mention', 'quote', 'badge', 'reply', 'digest', 'reply'])[g % 7 + 1],
    g * 7919 % (50 * :scale) + 1, g % 3 = 0
  FROM generate_series(1::bigint, 300 * :scale) g;

ALTER TABLE category ADD PRIMARY KEY (id);
ALTER TABLE team ADD PRIMARY KEY (id);
ALTER TABLE member ADD PRIMARY KEY (id);
ALTER TABLE profile ADD PRIMARY KEY (member_id);
ALTER TABLE follow ADD PRIMARY KEY (follower, followee);
ALTER TABLE post ADD PRIMARY KEY (id);
ALTER TABLE comment ADD PRIMARY KEY (id);
ALTER TABLE tag ADD PRIMARY KEY (id);
ALTER TABLE post_tag ADD PRIMARY KEY (post_id, tag_id);
ALTER TABLE job ADD PRIMARY KEY (id);
ALTER TABLE document ADD PRIMARY KEY (id);
ALTER TABLE event ADD PRIMARY KEY (id, at);
ALTER TABLE notification ADD PRIMARY KEY (id, kind);
ALTER TABLE member ADD CONSTRAINT member_email_key UNIQUE (email);
ALTER TABLE post ADD CONSTRAINT post_slug_key UNIQUE (slug);
ALTER TABLE tag ADD CONSTRAINT tag_name_key UNIQUE (name);

CREATE INDEX member_team ON member (team_id);
CREATE INDEX member_invited_by ON member (invited_by);
CREATE INDEX member_name ON member (name);
CREATE INDEX member_lower_email ON member (lower(email));
CREATE INDEX member_created_at ON member (created_at);
CREATE INDEX follow_followee ON follow (followee);
CREATE INDEX post_at ON post (at);
CREATE INDEX post_author_at ON post (author, at);
CREATE INDEX post_category_at ON post (category_id, at);
CREATE INDEX post_score ON post (score);
CREATE INDEX post_published_at ON post (published_at DESC NULLS LAST);
CREATE INDEX comment_post ON comment (post_id);
CREATE INDEX comment_author ON comment (author);
CREATE INDEX comment_parent ON comment (parent_id);
CREATE INDEX comment_at ON comment (at);
CREATE INDEX post_tag_tag ON post_tag (tag_id, post_id);
CREATE INDEX job_waiting ON job (priority DESC, run_at) WHERE NOT done;
CREATE INDEX document_team_updated_at ON document (team_id, updated_at);
CREATE INDEX event_at ON event (at);
CREATE INDEX event_member_at ON event (member_id, at);
CREATE INDEX notification_member ON notification (member_id);

ALTER TABLE member ADD FOREIGN KEY (team_id) REFERENCES team (id);
ALTER TABLE profile ADD FOREIGN KEY (member_id) REFERENCES member (id);
ALTER TABLE post ADD FOREIGN KEY (author) REFERENCES member (id);
ALTER TABLE post ADD FOREIGN KEY (category_id) REFERENCES category (id);
ALTER TABLE comment ADD FOREIGN KEY (post_id) REFERENCES post (id) ON DELETE CASCADE;
ALTER TABLE post_tag ADD FOREIGN KEY (post_id) REFERENCES post (id) ON DELETE CASCADE;
ALTER TABLE post_tag ADD FOREIGN KEY (tag_id) REFERENCES tag (id);

ALTER TABLE document ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_team ON document USING (team_id = current_setting('app.team')::bigint);

ANALYZE category, team, member, profile, follow, post, comment, tag, post_tag, job, document, event,
  notification;
