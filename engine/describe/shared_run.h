#pragma once

#include <concepts>
#include <cstddef>
#include <memory>
#include <vector>

namespace lightcone::describe {

/// A contiguous range of elements, in storage that the copies of a container share.
struct SharedRun
{
    const void* first = nullptr;
    std::size_t count = 0;
    friend bool operator==(const SharedRun&, const SharedRun&) = default;
};

/// A container that can list its SharedRuns in order. The elements of a run do not change while a
/// caller holds the result of keepRun(), so equal runs have equal elements. ChangeEncoder uses this
/// to skip unchanged elements.
template <class T>
concept HasSharedRuns = requires(const T& container, std::vector<SharedRun>& runs) {
    container.listRuns(runs);
    { container.keepRun(std::size_t{}) } -> std::same_as<std::shared_ptr<const void>>;
};

} // namespace lightcone::describe
