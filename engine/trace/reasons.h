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

/// Why steps refused or ignored something. Reasons stand beside the events: they have no number,
/// and the trace's hash leaves them out. One thread adds; any thread may read at the same time.
class RefusalReasons
{
public:
    /// Steps must increase: a step keeps its first reason. Reasons past the limits are dropped.
    void add(EventId step, const node::Reason&);

    [[nodiscard]] std::optional<node::Reason> find(EventId step) const;

    /// Copies the reasons of `from` up to and including `last` to this empty list.
    void copy(const RefusalReasons& from, EventId last);

    /// Those up to and including `last`; no bytes if there are none.
    [[nodiscard]] Bytes encode(EventId last) const;

    /// Adds what encode() wrote. False if the bytes are damaged.
    bool decode(BytesView);

    static constexpr std::uint64_t maxCount = 1 << 23;
    static constexpr std::uint64_t maxTexts = 1 << 18; ///< that differ

private:
    struct Entry
    {
        EventId step{};
        std::uint32_t text = 0;
        node::Reason::Kind kind = node::Reason::Kind::Refuses;
    };

    /// The number of entries before that step.
    [[nodiscard]] std::uint64_t countBefore(EventId step) const;

    AppendOnlyArray<Entry> m_entries;
    AppendOnlyArray<std::string> m_texts;
    std::map<std::string_view, std::uint32_t> m_numbers; ///< of m_texts; for the adding thread
};

} // namespace lightcone::trace
