#pragma once

#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/run/raft_facts.h"
#include "engine/real/logs/text/mapping.h"
#include "engine/real/logs/text/slots.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::logs {

std::string inLowerCase(std::string_view);

/// Parses the name of a Raft role: "Leader", "LEADER", "StateLeader", "pre-candidate".
std::optional<RaftRole> raftRoleIn(std::string_view written);

/// The result of parsing one line with a mapping. The views are valid until the LineReader reads
/// the next line.
struct ParsedLine
{
    enum class Kind : std::uint8_t { Event, Ignored, Begins, Ends, NotUnderstood };

    Kind kind = Kind::NotUnderstood;
    TextLine line{};
    std::string_view searched{}; ///< the line, and the following lines if its format spans several
    std::uint32_t lines = 1; ///< the number of non-empty lines
    bool isTruncated = false; ///< true if the input ends within the line
    std::string_view name{}; ///< for Kind::Begins, the name of the new run

    std::array<std::string_view, slotCount> values{};
    std::uint32_t filledSlots = 0; ///< a bit for each slot that has a value
    std::uint32_t guessedSlots = 0; ///< a bit for each slot whose value is a guess
    ElectionClue clue = ElectionClue::None;

    std::vector<std::pair<std::string_view, std::string_view>> others{}; ///< name and value

    [[nodiscard]] bool has(MeaningSlot slot) const
    {
        return (filledSlots >> static_cast<unsigned>(slot) & 1) != 0;
    }
    [[nodiscard]] bool isGuessed(MeaningSlot slot) const
    {
        return (guessedSlots >> static_cast<unsigned>(slot) & 1) != 0;
    }
    [[nodiscard]] std::string_view operator[](MeaningSlot slot) const
    {
        return has(slot) ? values[static_cast<std::size_t>(slot)] : std::string_view();
    }
};

/// A mapping with its patterns compiled. The mapping must outlive it.
class LineReader
{
public:
    /// How much read() parses: only the line formats, or the rules too.
    enum class Depth : std::uint8_t { Forms, Rules };

    static Result<LineReader> compile(const Mapping&, Depth = Depth::Rules);

    /// Reads one line, or all lines of a multi-line format. Returns false at the end of the input.
    bool read(LineIterator&, ParsedLine&);

    /// Returns the name of the next run that begins, without consuming any line.
    std::optional<std::string> nextRun(LineIterator);

    /// Returns true if the mapping can fill this slot for any line.
    [[nodiscard]] bool canFill(MeaningSlot slot) const
    {
        return (m_known >> static_cast<unsigned>(slot) & 1) != 0;
    }

    /// Returns the number of aborted searches, and the pattern that was aborted most often.
    [[nodiscard]] std::pair<std::size_t, std::string_view> abortedSearches() const;

private:
    struct SlotBinding
    {
        MeaningSlot slot = MeaningSlot::Other;
        std::string_view meaning{};
        unsigned group = 0; ///< if 0, `value` holds the value or its JSON path
        std::string_view value{};
        bool isGuess = false; ///< only for a JSON field
    };

    struct CompiledRule
    {
        std::string_view source;
        Pattern pattern;
        std::vector<SlotBinding> targets{};
        std::size_t further = 0; ///< how many more lines the pattern may match after the first
        ElectionClue clue = ElectionClue::None;
        bool isGuess = false;
        /// True if the rule reads only what LeaderEvidence needs; it also applies to lines that
        /// match no format.
        bool isIndirect = false;
        /// True if the pattern is searched in JSON without whitespace between tokens.
        bool ignoresSpacing = false;
    };

    Result<void> add(std::vector<CompiledRule>&, const std::string& source, Pattern::Anchors);
    SlotBinding targetOf(std::string_view meaning, unsigned group, std::string_view value);
    std::string_view nameOfRun();
    bool readForm(CompiledRule&, LineIterator&, ParsedLine&);
    CompiledRule* formOf(LineIterator&, ParsedLine&);
    bool readJson(ParsedLine&);
    void readRules(ParsedLine&, bool isJson);
    void fillJsonSlots(ParsedLine&) const;
    static void fillSlot(const SlotBinding&, std::string_view value, ParsedLine&);
    static void fillSlots(const CompiledRule&, std::string_view searched, ParsedLine&);

    std::vector<CompiledRule> m_forms;
    std::vector<CompiledRule> m_rules;
    std::vector<CompiledRule> m_ignored;
    std::vector<CompiledRule> m_run; ///< at most one
    std::vector<CompiledRule> m_end;
    std::vector<SlotBinding> m_fields;
    std::vector<std::string_view> m_fieldValues;
    std::vector<std::string> m_fieldBuffers;
    std::string m_window;
    std::string m_unwrapped;
    std::string m_compact;
    bool m_guessesRoles = false; ///< true if a JSON field gives a guessed role
    std::uint32_t m_known = 0;
};

} // namespace lightcone::real::logs
