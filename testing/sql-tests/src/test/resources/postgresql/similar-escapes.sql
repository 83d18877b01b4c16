-- Escapes and brackets in SIMILAR TO
SELECT '4711' SIMILAR TO '\d+', 'dd' SIMILAR TO '\d+', 'x y' SIMILAR TO '\S\s\w', '-' SIMILAR TO '\W', '1' SIMILAR TO '\D';
SELECT '42' SIMILAR TO '#d#d' ESCAPE '#', '\d' SIMILAR TO '\d' ESCAPE '#', '\d' SIMILAR TO '\d' ESCAPE '', '4' SIMILAR TO '😀d' ESCAPE '😀';
SELECT '4-' SIMILAR TO '[\d-]+', E'a\n' SIMILAR TO 'a\n', 'a word' SIMILAR TO '%\mword\M%', 'é' SIMILAR TO '\é';
SELECT '_' SIMILAR TO '[[:alpha:]_]', '.' SIMILAR TO '[[:alpha:]_]', '%' SIMILAR TO '[]%]', '*' SIMILAR TO '[]%]', '.' SIMILAR TO '[^]_]';
SELECT 'a' SIMILAR TO 'a\', 'abc' SIMILAR TO 'a\"b\"c', '5%' SIMILAR TO '5\%';
SELECT 'q' SIMILAR TO '\q';
SELECT substring('no 123 of' SIMILAR '%#"#d+#"%' ESCAPE '#'), substring('a#"b' SIMILAR 'a##"#"b#"' ESCAPE '#'), substring('a"b' SIMILAR 'a"b' ESCAPE '');
