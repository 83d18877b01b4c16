"""SQLAlchemy's plugin for pytest, and the files through which sqlalchemy.sh chooses tests and learns their outcome."""

import re
from pathlib import Path

import pytest

pytest.register_assert_rewrite("sqlalchemy.testing.assertions")

from sqlalchemy.testing.plugin.pytestplugin import *


class Outcomes:
    def __init__(self):
        self.chosen = [line for line in Path("chosen").read_text().splitlines() if line]
        self.ran = 0
        self.failed = set()

    @staticmethod
    def name(test):
        """CLASS::METHOD[PARAMETERS], without the server's version that the plugin adds to a class."""
        return re.sub(r"_postgresql\+[^:]*", "", test.nodeid.split("::", 1)[-1], count=1)

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items):
        if self.chosen:
            beginnings = tuple(name + "::" for name in self.chosen)
            items[:] = [item for item in items if (self.name(item) + "::").startswith(beginnings)]

    def pytest_runtest_logreport(self, report):
        self.ran += report.when == "call" and not report.skipped
        if report.failed:
            self.failed.add(self.name(report))

    def pytest_sessionfinish(self, exitstatus):
        is_complete = exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED)
        Path("ran").write_text(f"{self.ran if is_complete else 0}\n")
        Path("failed").write_text("".join(name + "\n" for name in self.failed))


configure_plugin = pytest_configure


def pytest_configure(config):
    configure_plugin(config)
    config.pluginmanager.register(Outcomes())
