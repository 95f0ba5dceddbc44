#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <QCoreApplication>

#include <cstdint>
#include <optional>

namespace lightcone::common::run {

/// What the window says about a real system, such as etcd, beyond its nodes and events.
class SystemFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::SystemFormatter)

public:
    /// What a cut does, in one sentence.
    static QString cutDescription(bool loses);

    /// The same for the system of a run; empty for any other run.
    static QString cutDescription(const trace::RunInfo&);

    /// How old a node's polled state was at its event; nothing if it is not polled.
    static std::optional<Duration> polledStateAge(const trace::NodeState&);
};

} // namespace lightcone::common::run
