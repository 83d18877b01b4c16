-- section: distances
SELECT levenshtein('a', 'b');
CREATE EXTENSION fuzzystrmatch;
SELECT levenshtein('kitten', 'sitting'), levenshtein('', 'abc'), levenshtein('añ😀', 'an'), levenshtein('kitten', 'sitting', 2, 3, 7), levenshtein('ab', 'cd', -1, -1, -1), levenshtein(NULL, 'a');
SELECT levenshtein_less_equal('warehouse', 'workhorse', 1), levenshtein_less_equal('warehouse', 'workhorse', 9), levenshtein_less_equal('warehouse', '', 2), levenshtein_less_equal('warehouse', 'w', -1), levenshtein_less_equal('abcd', 'wxyz', 3, 3, 3, 4);
SELECT levenshtein(repeat('é', 255), 'a'), levenshtein(repeat('a', 256), '');
SELECT levenshtein(repeat('a', 256), 'a');
SELECT levenshtein('aaaa', 'b', 2147483647, 2147483647, 2147483647);
-- section: codes
CREATE EXTENSION IF NOT EXISTS fuzzystrmatch;
SELECT w, soundex(w), text_soundex(w), difference(w, 'Robert'), metaphone(w, 8), dmetaphone(w), dmetaphone_alt(w), daitch_mokotoff(w) FROM unnest(ARRAY['', '42', 'Rupert', 'Ashcraft', 'Pfister', 'Knight', 'Xavier', 'Schmidt', 'Wright-Thompson', ' van der Berg', 'Müller', 'Szczęsny', 'laughter', 'lamb', 'Aegean']) w;
SELECT difference('', ''), metaphone('', 0), metaphone('box', 2);
SELECT metaphone('a', 0);
SELECT metaphone('a', 256);
SELECT metaphone(repeat('é', 128), 4);
-- section: generated words
CREATE EXTENSION IF NOT EXISTS fuzzystrmatch;
CREATE TABLE word AS SELECT n, (SELECT string_agg(p[1 + get_byte(decode(md5(n::text), 'hex'), i) % cardinality(p)], '' ORDER BY i) FROM generate_series(0, n % 6) i) AS w FROM generate_series(1, 4000) n, string_to_array('a,e,i,o,u,y,A,E,I,O,b,c,d,f,g,h,j,k,l,m,n,p,q,r,s,t,v,w,x,z,C,G,S,T,H,ch,sch,gh,gn,th,mb,dg,cc,ll,sz,cz,rz,ia,io,er,ed,ai,au,wicz,mn,tch, ,-,é,ç,ñ,ą,ţ,ß', ',') p;
SELECT n % 4, md5(string_agg(soundex(w), ',' ORDER BY n)) AS soundex, md5(string_agg(metaphone(w, 1 + n % 9), ',' ORDER BY n)) AS metaphone, md5(string_agg(dmetaphone(w) || '/' || dmetaphone_alt(w), ',' ORDER BY n)) AS dmetaphone, md5(string_agg(daitch_mokotoff(w)::text, ',' ORDER BY n)) AS daitch_mokotoff FROM word GROUP BY 1 ORDER BY 1;
SELECT sum(levenshtein(a.w, b.w) * n), sum(levenshtein(a.w, b.w, 1 + n % 3, 1 + n % 5, 1 + n % 7) * n), sum(least(levenshtein_less_equal(a.w, b.w, 4), 5) * n), sum(difference(a.w, b.w) * n) FROM word a JOIN (SELECT n - 1 AS n, w FROM word) b USING (n);
CREATE INDEX by_sound ON word (soundex(w));
CREATE INDEX by_codes ON word USING gin (daitch_mokotoff(w));
SELECT count(*) FROM word WHERE soundex(w) = soundex('sam');
SELECT count(*) FROM word WHERE daitch_mokotoff(w) && daitch_mokotoff('chan');
DROP EXTENSION fuzzystrmatch;
DROP EXTENSION fuzzystrmatch CASCADE;
SELECT count(*) FROM pg_indexes WHERE tablename = 'word';
