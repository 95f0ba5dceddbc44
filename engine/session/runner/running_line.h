#pragma once

#include <cstddef>
#include <string>

namespace lightcone::session {

using LineObserver = void (*)(const std::string& file, std::size_t line);

/// Sets a callback that each ScenarioRunner on this thread calls with its current scenario line
/// before every step. A program that must abort in the middle of a step can then report the line.
void setLineObserver(LineObserver);

} // namespace lightcone::session
