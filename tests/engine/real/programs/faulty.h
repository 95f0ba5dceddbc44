#pragma once

#include "engine/real/programs/run.h"

#include <string>

namespace lightcone::real::programs {

/// Returns the settings that run faulty.py in one of its modes. `text` is appended to the cluster
/// line.
inline ProgramSettings faultySettings(const std::string& mode, const std::string& text)
{
    return settingsOf(scenario::parser::parseScenario(
                          "cluster program command=\"python3 '" LIGHTCONE_SOURCE_DIR
                          "/tests/engine/real/programs/faulty.py' "
                          + mode + "\" timeout=60s startTimeout=60s " + text + "\n")
                          .value())
        .value();
}

inline ProgramRunResult runToTheEnd(const ProgramSettings& settings)
{
    return run(settings, [] { return false; });
}

} // namespace lightcone::real::programs
