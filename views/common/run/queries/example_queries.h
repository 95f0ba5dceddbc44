#pragma once

#include "engine/trace/trace.h"

#include <QString>

namespace lightcone::common::run {

/// Example queries for hints. They use the run's own node and role names, so they work as shown.
struct ExampleQueries
{
    QString event = QStringLiteral("kind == drop"); ///< "kind == drop and to == n1"
    QString either = QStringLiteral("kind == request"); ///< "node == n1 or peer == n1"
    QString node = QStringLiteral("any(crashed)"); ///< "n1.role == leader"
    QString count = QStringLiteral("count(up) >= 2"); ///< "count(role == leader and up) == 1"

    ExampleQueries() = default;
    explicit ExampleQueries(const trace::RunInfo& about);
};

} // namespace lightcone::common::run
