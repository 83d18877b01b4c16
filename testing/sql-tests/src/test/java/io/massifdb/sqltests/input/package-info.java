/// Tests of what a node makes of the bytes that it is sent: encodings, COPY data, and seeded
/// mutations of valid input for each parser.
@NullMarked
package io.massifdb.sqltests.input;

import org.jspecify.annotations.NullMarked;
