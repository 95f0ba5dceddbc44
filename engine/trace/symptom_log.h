#pragma once

#include "engine/trace/state.h"
#include "engine/trace/symptom.h"
#include "engine/trace/trace.h"

#include <optional>
#include <string_view>
#include <vector>

/// Symptoms are recorded in a trace as Notes without a node. Files store only the texts of Notes,
/// so this header both formats and parses the texts.
namespace lightcone::trace {

// Symptom names that the code treats specially.
constexpr const char* unreachedSymptom = "unreached";
constexpr const char* disconnectedSymptom = "disconnected";
constexpr const char* leaderlessSymptom = "leaderless";
constexpr const char* asideSymptom = "aside";
constexpr const char* injectedSymptom = "injected";
constexpr const char* notPolledSymptom = "notPolled"; ///< its text is only the advice

/// How long it takes to report a lost connection: the connection times out after 8 s without data,
/// and then two polls must confirm the loss.
constexpr Duration disconnectedAfter = std::chrono::seconds(12);

/// The maximum number of symptoms that are reported at one time.
constexpr std::size_t maxSymptoms = 256;

/// Returns "alarm", "warning" or "unwatched".
std::string_view toText(Symptom::Level);

/// Returns NodeId {} if no member has that name.
NodeId memberNamed(const RunInfo&, std::string_view name);

/// Returns the links, with each lost connection among the symptoms marked as cut.
std::vector<LinkState> withLostConnections(std::vector<LinkState>, const RunInfo&,
                                           const std::vector<Symptom>&);

struct SymptomNote
{
    enum class Status : std::uint8_t {
        Active,
        Resolved,
        Unseen, ///< the node that could report the symptom does not respond
    };
    Symptom symptom{};
    Status status = Status::Active;

    /// Returns a text such as "alarm: n1 has no connection to n2 [disconnected n1 n2]".
    [[nodiscard]] std::string text() const;

    /// Adds or replaces the note's symptom in `lasting` if it is active, and otherwise removes it.
    void applyTo(std::vector<Symptom>& lasting) const;
};

// Both functions parse what SymptomNote::text() wrote, and return nullopt for other texts and
// events.
std::optional<SymptomNote> symptomNoteIn(std::string_view text);
std::optional<SymptomNote> symptomNoteOf(const RunInfo&, const Event&);

/// Converts the results of successive polls into notes. Members are not polled at the same moment,
/// so a symptom begins or ends only when two consecutive polls agree. The class reads no clock.
class SymptomLog
{
public:
    /// Takes the symptoms that a poll found, and returns the texts of the notes to record. If
    /// `anyAnswers` is false, no member responded, so symptoms that disappear count as unseen
    /// rather than resolved.
    std::vector<std::string> update(std::vector<Symptom> found, bool anyAnswers, Instant now);

    [[nodiscard]] const std::vector<Symptom>& present() const { return m_present; }

private:
    std::vector<Symptom> m_present;
    std::vector<Symptom> m_previous; ///< the result of the previous poll
    Instant m_notedAt{};
};

} // namespace lightcone::trace
