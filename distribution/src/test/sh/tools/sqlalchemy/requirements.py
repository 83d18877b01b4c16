"""Tells SQLAlchemy's suite which features to test."""

from sqlalchemy.testing import exclusions
from sqlalchemy.testing.requirements import SuiteRequirements

# These describe what other databases do in place of something that PostgreSQL does.
CONTRARY = {
    "computed_columns_default_persisted",
    "denormalized_names",
    "foreign_keys_reflect_as_index",
    "implicitly_named_constraints",
    "materialized_views_reflect_pk",
    "reflect_indexes_with_ascdesc_as_expression",
    "unique_index_reflect_as_unique_constraints",
}


class Everything(SuiteRequirements):
    """Claims every feature. A test of one that PostgreSQL lacks fails there too, and is no difference."""

    def get_order_by_collation(self, config):
        return "POSIX"

    def __getattribute__(self, name):
        value = super().__getattribute__(name)
        is_feature = isinstance(value, exclusions.compound)
        return exclusions.open() if is_feature and name not in CONTRARY else value
