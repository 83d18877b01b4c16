SELECT 5::numeric ^ 3, 0.25 ^ 3, (-0.25) ^ 3, 0.001 ^ 7, 2::numeric ^ 70, 10::numeric ^ -20, 10::numeric ^ 15;
SELECT power(1.05, 360), pow(1.05, -360), 3.789 ^ 21.0000000000000000000, 1.5 ^ 2.5;
SELECT 0.0 ^ 0, 0.0 ^ 3.00000000000000000, 7.5 ^ 0, 7.5 ^ 1, 7.5 ^ -1, 100.0 ^ 1, 1000::numeric ^ 2;
SELECT scale(0.1 ^ 2000), 0.1 ^ 2000 = 0, scale(10.0 ^ -999999998), scale(0.12 ^ 900);
CREATE TABLE rates (r numeric);
INSERT INTO rates VALUES (0.000002), (123.456789);
CREATE INDEX ON rates ((r ^ 3));
SELECT r, r ^ 3 FROM rates ORDER BY r ^ 3;
SELECT r FROM rates WHERE r ^ 3 = 8e-18;
