#pragma once

#include "engine/scenario/interpreter/run_port.h"

namespace lightcone::scenario::interpreter {

/// The port of a run in which `let` lines give nodes further names.
class NamingPort : public RunPort
{
public:
    /// What nameNode() has named so far.
    [[nodiscard]] virtual const parser::NamedNodes& namedNodes() const = 0;
    [[nodiscard]] virtual const trace::RunInfo& about() const = 0;
};

} // namespace lightcone::scenario::interpreter
