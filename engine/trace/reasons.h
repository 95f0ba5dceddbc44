#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/node/effects.h"
#include "engine/trace/append_only_array.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::trace {

/// The reasons why steps refused or ignored something. Reasons are stored separately from the
/// events: they have no event number, and are not part of the trace's hash. One thread adds; any
/// thread may read at the same time.
class RefusalReasons
{
public:
    /// Adds a reason. Call this in step order; only the first reason of a step is kept. Reasons
    /// beyond the limits are dropped.
    void add(EventId step, const node::Reason&);

    [[nodiscard]] std::optional<node::Reason> find(EventId step) const;

    /// Copies the reasons of `from` up to and including `last` to this empty list.
    void copy(const RefusalReasons& from, EventId last);

    /// Encodes the reasons up to and including `last`. Returns no bytes if there are no reasons.
    [[nodiscard]] Bytes encode(EventId last) const;

    /// Adds the reasons that encode() wrote. Returns false if the bytes are damaged.
    bool decode(BytesView);

    static constexpr std::uint64_t maxCount = 1 << 23;
    static constexpr std::uint64_t maxTexts = 1 << 18; ///< distinct texts

private:
    struct Entry
    {
        EventId step{};
        std::uint32_t text = 0;
        node::Reason::Kind kind = node::Reason::Kind::Refuses;
    };

    /// Returns the number of entries before the step.
    [[nodiscard]] std::uint64_t countBefore(EventId step) const;

    AppendOnlyArray<Entry> m_entries;
    AppendOnlyArray<std::string> m_texts;
    /// Indices into m_texts; used only by the adding thread.
    std::map<std::string_view, std::uint32_t> m_numbers;
};

} // namespace lightcone::trace
