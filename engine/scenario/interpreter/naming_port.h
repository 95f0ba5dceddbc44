#pragma once

#include "engine/scenario/interpreter/run_port.h"

namespace lightcone::scenario::interpreter {

/// A RunPort for runs in which `let` lines can give nodes additional names.
class NamingPort : public RunPort
{
public:
    /// Returns the names that nameNode() has assigned so far.
    [[nodiscard]] virtual const parser::NamedNodes& namedNodes() const = 0;
    [[nodiscard]] virtual const trace::RunInfo& about() const = 0;
};

} // namespace lightcone::scenario::interpreter
