-- section: inet and cidr
SELECT '1.2.3.4'::inet, '1.2.3.4/24'::inet, '10/8'::inet, '10.1/16'::inet, '01.2.3.4'::inet, '1.2.3.4/32'::inet, '0.0.0.0/0'::inet;
SELECT '::1'::inet, '::'::inet, '1::'::inet, '::ffff:1.2.3.4'::inet, '::1.2.3.4'::inet, '::1:2'::inet, '1:0:0:2::3'::inet, '1:0:2:3:4:5:6:7'::inet, 'FE80::1/64'::inet, '1::2.3.4.5'::inet, '1:2:3:4:5:6:7:8/128'::inet;
SELECT '10'::cidr, '172.16'::cidr, '192.168.1'::cidr, '224'::cidr, '240.1'::cidr, '10/16'::cidr, '10.1.2.3'::cidr, '1:2::/32'::cidr, '::1'::cidr;
SELECT '1.2.3.4/24'::cidr;
SELECT '1.2.3'::inet;
SELECT '10.1/24'::inet;
SELECT '1.2.3.256'::inet;
SELECT '1.2.3.4/33'::inet;
SELECT '1.2.3.4/'::inet;
SELECT '1.2.3.4.5'::inet;
SELECT ' 1.2.3.4'::inet;
SELECT '::1/129'::inet;
SELECT '1::2::3'::inet;
SELECT '1:2:3'::inet;
SELECT ':1:2:3:4:5:6:7:8'::inet;
SELECT 'x'::cidr;
SELECT '1.2.3.4'::inet::text, '1.2.3.4/8'::inet::varchar, '10/8'::cidr::text, '1.2.3.4/8'::inet::cidr, '10/8'::cidr::inet, inet '10.0.0.1' || 'x', concat('10.0.0.1'::inet);
SELECT pg_typeof('1.2.3.4'::inet), pg_typeof('10/8'::cidr), 'inet'::regtype::oid, 'cidr[]'::regtype::oid, '{1.2.3.4,::1}'::inet[];
-- section: operators of inet
SELECT '1.2.3.4'::inet = '1.2.3.4/32', '1.2.3.4/24'::inet = '1.2.3.4', '10/8'::cidr = '10.0.0.0/8'::inet, '1.2.3.4'::inet < '::1';
SELECT a FROM (VALUES ('10.1.2.3'::inet), ('10/8'), ('10.1.2.3/8'), ('9.255.0.0'), ('::1'), ('10.0.0.0'), ('10.1.0.0/16'), ('1::/16'), (NULL)) v(a) ORDER BY a;
SELECT '10.1.2.3'::inet << '10/8', '10/8'::inet << '10/8', '10/8'::inet <<= '10/8', '10/8'::inet >> '10.1/16', '10/8'::inet >>= '11/8', '10/8'::inet && '10.1/16', '10.1/16'::cidr && '10/8', '::1'::inet << '0/0';
SELECT '1.2.3.255'::inet + 1, 1 + '::ffff'::inet, '1.2.4.0/24'::inet - 1, '1.2.4.0'::inet - '1.2.3.0'::inet, '::1'::inet - '::5'::inet;
SELECT '255.255.255.255'::inet + 1;
SELECT '0.0.0.0'::inet - 1;
SELECT '1.2.3.4'::inet - '::1'::inet;
SELECT '1::'::inet - '::'::inet;
SELECT min(a), max(a), count(DISTINCT a) FROM (VALUES ('10.1.2.3'::inet), ('10/8'), ('10/8')) v(a);
SELECT a, count(*) FROM (VALUES ('10.1.2.3'::inet), ('10/8'), ('10/8')) v(a) GROUP BY a ORDER BY a;
-- section: functions of inet
SELECT host('1.2.3.4/8'), text('1.2.3.4'::inet), family('1.2.3.4'), family('::1'), masklen('1.2.3.4/8'), masklen('::1');
SELECT network('1.2.3.4/12'), netmask('1.2.3.4/12'), hostmask('1.2.3.4/12'), broadcast('1.2.3.4/12'), broadcast('1:2::3/20'), netmask('::/0'), hostmask('::/0');
SELECT set_masklen('1.2.3.4/8'::inet, 16), set_masklen('1.2.3.0/24'::cidr, 16), set_masklen('1.2.3.4/8'::inet, -1);
SELECT set_masklen('1.2.3.4/8'::inet, 33);
SELECT inet_same_family('1.2.3.4', '::1'), inet_merge('192.168.1.5/24', '192.168.2.5/24'), inet_merge('1::', '2::');
SELECT inet_merge('1.2.3.4', '::1');
-- section: tables of addresses
CREATE TABLE hosts (address inet PRIMARY KEY, net cidr, mac macaddr, UNIQUE (mac));
INSERT INTO hosts VALUES ('10.0.0.1', '10/8', '08:00:2b:01:02:03'), ('10.0.0.0/8', '10/8', '08002b:010204'), ('::1', '::/0', NULL);
INSERT INTO hosts VALUES ('10.0.0.1/32', NULL, NULL);
INSERT INTO hosts VALUES ('10.0.0.2', '10.1/8', NULL);
SELECT * FROM hosts ORDER BY address;
SELECT * FROM hosts WHERE address = '10.0.0.1';
SELECT address FROM hosts WHERE address <<= '10/8' AND net = '10/8' ORDER BY address DESC;
SELECT a.address FROM hosts a JOIN hosts b ON a.address = b.address ORDER BY 1;
UPDATE hosts SET net = address WHERE address = '10.0.0.1' RETURNING net;
SELECT column_name, data_type FROM information_schema.columns WHERE table_name = 'hosts' ORDER BY ordinal_position;
-- section: macaddr
SELECT '08:00:2b:01:02:03'::macaddr, '08-00-2b-01-02-03'::macaddr, '08002b:010203'::macaddr, '08002b-010203'::macaddr, '0800.2b01.0203'::macaddr, '0800-2b01-0203'::macaddr, '08002b010203'::macaddr, '8:0:2B:1:2:3'::macaddr;
SELECT '08:00:2b:01:02'::macaddr;
SELECT '08:00:2b:01:02:zz'::macaddr;
SELECT trunc('08:00:2b:01:02:03'::macaddr), '08:00:2b:01:02:03'::macaddr < '08:00:2b:01:02:04', '08:00:2b:01:02:03'::macaddr::text;
