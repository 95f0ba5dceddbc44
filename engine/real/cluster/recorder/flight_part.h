#pragma once

#include "engine/core/progress.h"
#include "engine/real/cluster/mirror/input.h"
#include "engine/real/cluster/recorder/flight_head.h"

#include <filesystem>
#include <functional>
#include <optional>

namespace lightcone::real::cluster {

/// One file of a flight recording in memory, up to its first damaged block.
class FlightPart
{
public:
    static Result<FlightPart> open(const std::filesystem::path&);

    [[nodiscard]] const FlightHead& head() const { return m_head; }

    /// Returns the offset of the first damaged block, or nullopt if the file has no damage.
    [[nodiscard]] std::optional<std::size_t> damagedAt() const { return m_damagedAt; }

    struct Transcript
    {
        Bytes file{}; ///< the events and states as a .lightcone file; empty without any
        EventId lastState{};
        bool hasLargeStates = false;
    };
    [[nodiscard]] Transcript transcript() const;

    /// Passes each input to take(), until take() returns false or an input cannot be read. States
    /// and payloads keep the encoding of the head's layout.
    void forEachInput(const Progress&, const std::function<bool(mirror::Input&)>& take);

private:
    [[nodiscard]] std::optional<trace::formats::Block> blockAt(std::size_t offset) const;

    Bytes m_bytes;
    std::size_t m_begin = 0; ///< the offset of the first block after the head
    std::optional<std::size_t> m_damagedAt;
    FlightHead m_head;
};

} // namespace lightcone::real::cluster
