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

/// "Leader", "LEADER", "StateLeader", "pre-candidate".
std::optional<RaftRole> raftRoleIn(std::string_view written);

/// What a mapping says of one line. The views are valid until the reader reads the next.
struct ParsedLine
{
    enum class Kind : std::uint8_t { Event, Ignored, Begins, Ends, NotUnderstood };

    Kind kind = Kind::NotUnderstood;
    TextLine line{};
    std::string_view searched{}; ///< the line, with the further lines of its form
    std::uint32_t lines = 1; ///< that are not empty
    bool isTruncated = false; ///< the input ends within it
    std::string_view name{}; ///< of the run that it begins

    std::array<std::string_view, slotCount> values{};
    std::uint32_t filledSlots = 0; ///< a bit for each slot that has a value
    std::uint32_t guessedSlots = 0; ///< those of them that a guess has given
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
    /// How much read() finds out.
    enum class Depth : std::uint8_t { Forms, Rules };

    static Result<LineReader> compile(const Mapping&, Depth = Depth::Rules);

    /// Takes one line, or the several of a form. False at the end.
    bool read(LineIterator&, ParsedLine&);

    /// The name of the next run that begins, without taking any line.
    std::optional<std::string> nextRun(LineIterator);

    /// Whether any line can get this meaning.
    [[nodiscard]] bool canFill(MeaningSlot slot) const
    {
        return (m_known >> static_cast<unsigned>(slot) & 1) != 0;
    }

    /// How many searches were given up, and the pattern with most of them.
    [[nodiscard]] std::pair<std::size_t, std::string_view> abortedSearches() const;

private:
    struct SlotBinding
    {
        MeaningSlot slot = MeaningSlot::Other;
        std::string_view meaning{};
        unsigned group = 0; ///< 0: `value` is the value, or its path
        std::string_view value{};
        bool isGuess = false; ///< of a field
    };

    struct CompiledRule
    {
        std::string_view source;
        Pattern pattern;
        std::vector<SlotBinding> targets{};
        std::size_t further = 0; ///< how many lines it may take after the first
        ElectionClue clue = ElectionClue::None;
        bool isGuess = false;
        bool isIndirect = false; ///< it reads only what LeaderEvidence needs, also without a form
        bool ignoresSpacing =
            false; ///< it is searched in JSON without the blanks between its parts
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
    bool m_guessesRoles = false; ///< by a field
    std::uint32_t m_known = 0;
};

} // namespace lightcone::real::logs
