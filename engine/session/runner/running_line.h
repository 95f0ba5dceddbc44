#pragma once

#include <cstddef>
#include <string>

namespace lightcone::session {

using LineObserver = void (*)(const std::string& file, std::size_t line);

/// From now on, each Runner on this thread tells the line of its scenario before every step. So a
/// program that has to end in the middle of one can say where it was.
void setLineObserver(LineObserver);

} // namespace lightcone::session
