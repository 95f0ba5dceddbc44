#pragma once

#include "engine/analysis/checkers/linearizability/call_list.h"
#include "engine/analysis/checkers/linearizability/machine.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// The effect of an operation on a text.
struct TextStep
{
    enum class Kind : std::uint8_t { Read, Write, Append };
    OperationSpan span{};
    Kind kind = Kind::Read;
    std::string text{}; ///< the text that was read or written
};

/// A SequentialMachine of a text that can be read, replaced and appended to. Only the content that
/// a later read can observe matters, so the states are the prefixes of all texts that were read,
/// plus one state for all other texts.
class TextMachine final : public SequentialMachine
{
public:
    /// Omit open reads from `steps`, because they have no result.
    TextMachine(std::vector<TextStep> steps, const std::string& initial);

    [[nodiscard]] const std::vector<OperationSpan>& spans() const override { return m_spans; }
    bool perform(std::uint32_t operation) override;
    void undo() override;
    [[nodiscard]] Fingerprint state() const override;
    [[nodiscard]] bool isPure(std::uint32_t operation) const override;
    [[nodiscard]] bool isDeadEnd() const override;
    [[nodiscard]] bool conflicts(std::uint32_t, std::uint32_t) const override { return true; }
    [[nodiscard]] Fingerprint effectOf(std::uint32_t operation) const override;

private:
    static constexpr std::uint32_t none = 0xFFFFFFFF;

    /// A prefix of a text that was read. If several texts share the prefix, `text` is the first of
    /// them.
    struct Prefix
    {
        /// The index into m_texts; `none` if no text that was read has this prefix.
        std::uint32_t text = none;
        std::size_t length = 0;
        friend bool operator==(const Prefix&, const Prefix&) = default;
    };

    void findTexts();
    [[nodiscard]] std::uint32_t textAt(std::string_view text) const;
    [[nodiscard]] Prefix write(std::string_view text) const;
    [[nodiscard]] Prefix append(Prefix, std::string_view text) const;
    [[nodiscard]] bool isPrefixOf(Prefix, std::uint32_t text) const;

    std::vector<TextStep> m_steps;
    std::vector<OperationSpan> m_spans;
    std::vector<std::string_view> m_texts; ///< the texts that were read, sorted and unique
    std::vector<std::size_t> m_shared; ///< by text: the length of the common prefix with the
                                       ///< previous one
    std::vector<std::uint32_t> m_textOf; ///< by step: for a read, its index in m_texts
    std::vector<std::uint32_t> m_reads;
    std::vector<std::uint32_t> m_writes;
    std::vector<std::uint32_t> m_indexInList; ///< by step: its index in m_reads or m_writes
    CallList m_readsLeft; ///< by end
    CallList m_writesLeft; ///< by invocation
    Prefix m_held;
    std::vector<Prefix> m_before; ///< the text before each performed step
    std::vector<std::uint32_t> m_performed;
};

} // namespace lightcone::analysis::checkers
