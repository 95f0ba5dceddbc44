#pragma once

#include <concepts>
#include <cstddef>
#include <memory>
#include <vector>

namespace lightcone::describe {

/// Elements that lie side by side in storage that copies of a container share.
struct SharedRun
{
    const void* first = nullptr;
    std::size_t count = 0;
    friend bool operator==(const SharedRun&, const SharedRun&) = default;
};

/// A container that lists its runs in order. The elements of a run do not change while somebody
/// holds the result of keepRun(), so equal runs have equal elements.
template <class T>
concept HasSharedRuns = requires(const T& container, std::vector<SharedRun>& runs)
{
    container.listRuns(runs);
    {
        container.keepRun(std::size_t{})
        } -> std::same_as<std::shared_ptr<const void>>;
};

} // namespace lightcone::describe
