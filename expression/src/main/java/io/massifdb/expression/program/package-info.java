/**
 * What a range runs beside its data: a {@link ScanProgram} filters, projects and aggregates rows,
 * and a {@link WriteProgram} updates one.
 */
@NullMarked
package io.massifdb.expression.program;

import org.jspecify.annotations.NullMarked;
