#pragma once

#include "engine/trace/state.h"
#include "engine/trace/symptom.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string_view>
#include <vector>

/// Symptoms enter a trace as notes without a node. Files keep only their texts, so these are
/// written and read here.
namespace lightcone::trace {

// The names whose meaning goes beyond their text.
constexpr const char* unreachedSymptom = "unreached";
constexpr const char* disconnectedSymptom = "disconnected";
constexpr const char* leaderlessSymptom = "leaderless";
constexpr const char* asideSymptom = "aside";
constexpr const char* injectedSymptom = "injected";

/// A connection is given up after 8 s of silence, and then a poll must find that twice.
constexpr Duration disconnectedAfter = std::chrono::seconds(12);

/// More are not told at one time.
constexpr std::size_t maxSymptoms = 256;

/// "alarm", "warning", "unwatched"
std::string_view toText(Symptom::Level);

/// None if no member has that name.
NodeId memberNamed(const RunInfo&, std::string_view name);

/// Marks each lost connection as a cut.
std::vector<LinkState> withLostConnections(std::vector<LinkState>, const RunInfo&,
                                           const std::vector<Symptom>&);

struct SymptomNote
{
    enum class Status : std::uint8_t {
        Active,
        Resolved,
        Unseen, ///< the node that would know does not answer
    };
    Symptom symptom{};
    Status status = Status::Active;

    /// "alarm: n1 has no connection to n2 [disconnected n1 n2]"
    [[nodiscard]] std::string text() const;

    /// Adds, replaces or removes its symptom.
    void applyTo(std::vector<Symptom>& lasting) const;
};

// Nothing for other texts and events.
std::optional<SymptomNote> symptomNoteIn(std::string_view text);
std::optional<SymptomNote> symptomNoteOf(const RunInfo&, const Event&);

/// Turns what successive polls find into notes. Members are not asked at the same moment, so a
/// symptom begins or ends only when two polls in a row agree. It reads no clock.
class SymptomLog
{
public:
    /// `anyAnswers`: otherwise nothing is known to be over.
    std::vector<std::string> update(std::vector<Symptom> found, bool anyAnswers, Instant now);

    [[nodiscard]] const std::vector<Symptom>& present() const { return m_present; }

private:
    std::vector<Symptom> m_present;
    std::vector<Symptom> m_previous; ///< what the last poll has found
    Instant m_notedAt{};
};

} // namespace lightcone::trace
