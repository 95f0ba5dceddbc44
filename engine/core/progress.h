#pragma once

#include <functional>
#include <string>

namespace lightcone {

/// Lets long work report its progress and be cancelled. The work stops when cancelled() returns
/// true.
struct Progress
{
    std::function<void(double)> report = [](double) { }; ///< from 0 to 1
    std::function<bool()> cancelled = [] { return false; };

    /// Reports progress as text, for work of unknown length: "12,000 events".
    std::function<void(const std::string&)> describe = [](const std::string&) { };
};

} // namespace lightcone
