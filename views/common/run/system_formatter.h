#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <QCoreApplication>

#include <cstdint>
#include <optional>

namespace lightcone::common::run {

/// Formats the information that is specific to a real system, such as etcd.
class SystemFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::SystemFormatter)

public:
    /// Returns one sentence on what a cut link does: it drops messages if `loses` is true, and
    /// otherwise buffers them.
    static QString cutDescription(bool loses);

    /// Returns the description of a cut for the run's real system. Empty for any other kind of run.
    static QString cutDescription(const trace::RunInfo&);

    /// Returns how old a node's polled state was at its event, or nullopt if the state is not
    /// polled.
    static std::optional<Duration> polledStateAge(const trace::NodeState&);
};

} // namespace lightcone::common::run
