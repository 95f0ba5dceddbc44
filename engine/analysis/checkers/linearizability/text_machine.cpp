#include "engine/analysis/checkers/linearizability/text_machine.h"

#include <algorithm>
#include <utility>

namespace lightcone::analysis::checkers {

TextMachine::TextMachine(std::vector<TextStep> steps, const std::string& initial)
    : m_steps(std::move(steps))
{
    m_spans.reserve(m_steps.size());
    for (const auto& step : m_steps) {
        m_spans.push_back(step.span);
    }
    findTexts();
    m_indexInList.resize(m_steps.size());
    for (std::uint32_t i = 0; i < m_steps.size(); ++i) {
        if (m_steps[i].kind != TextStep::Kind::Append) {
            auto& list = m_steps[i].kind == TextStep::Kind::Read ? m_reads : m_writes;
            m_indexInList[i] = static_cast<std::uint32_t>(list.size());
            list.push_back(i);
        }
    }
    m_readsLeft = CallList(m_reads, [&](std::uint32_t each) {
        return CallList::Times(m_spans[each].ended, m_spans[each].ended);
    });
    m_writesLeft = CallList(m_writes, [&](std::uint32_t each) {
        return CallList::Times(m_spans[each].invoked, m_spans[each].invoked);
    });
    m_held = write(initial);
}

void TextMachine::findTexts()
{
    for (const auto& step : m_steps) {
        if (step.kind == TextStep::Kind::Read) {
            m_texts.emplace_back(step.text);
        }
    }
    std::ranges::sort(m_texts);
    m_texts.erase(std::unique(m_texts.begin(), m_texts.end()), m_texts.end());
    m_shared.resize(m_texts.size());
    for (std::size_t i = 1; i < m_texts.size(); ++i) {
        const auto& before = m_texts[i - 1];
        const auto different = std::ranges::mismatch(before, m_texts[i]).in1;
        m_shared[i] = static_cast<std::size_t>(different - before.begin());
    }
    m_textOf.resize(m_steps.size(), none);
    for (std::size_t i = 0; i < m_steps.size(); ++i) {
        if (m_steps[i].kind == TextStep::Kind::Read) {
            m_textOf[i] = textAt(m_steps[i].text);
        }
    }
}

/// Returns the index of the first entry of `m_texts` that is not less than `text`.
std::uint32_t TextMachine::textAt(std::string_view text) const
{
    return static_cast<std::uint32_t>(std::ranges::lower_bound(m_texts, text) - m_texts.begin());
}

TextMachine::Prefix TextMachine::write(std::string_view text) const
{
    const auto place = textAt(text);
    const bool known = place < m_texts.size() && m_texts[place].starts_with(text);
    return known ? Prefix{place, text.size()} : Prefix{};
}

TextMachine::Prefix TextMachine::append(Prefix held, std::string_view text) const
{
    if (held.text == none) {
        return held;
    }
    if (held.length == 0) {
        return write(text);
    }
    for (auto place = held.text; place < m_texts.size(); ++place) {
        if (place > held.text && m_shared[place] < held.length) {
            break; // the remaining texts do not start with the current value
        }
        const auto rest = m_texts[place].substr(held.length);
        if (rest.starts_with(text)) {
            return {place, held.length + text.size()};
        }
        if (rest > text) {
            break;
        }
    }
    return {};
}

bool TextMachine::isPrefixOf(Prefix held, std::uint32_t text) const
{
    return held.text == text
        || (held.text < text
            && m_texts[text].starts_with(m_texts[held.text].substr(0, held.length)));
}

bool TextMachine::perform(std::uint32_t operation)
{
    const auto& step = m_steps[operation];
    auto next = m_held;
    if (step.kind == TextStep::Kind::Read) {
        const auto text = m_textOf[operation];
        if (m_held != Prefix{text, m_texts[text].size()}) {
            return false;
        }
        m_readsLeft.remove(m_indexInList[operation]);
    } else if (step.kind == TextStep::Kind::Write) {
        next = write(step.text);
        m_writesLeft.remove(m_indexInList[operation]);
    } else {
        next = append(m_held, step.text);
    }
    m_before.push_back(std::exchange(m_held, next));
    m_performed.push_back(operation);
    return true;
}

void TextMachine::undo()
{
    const auto operation = m_performed.back();
    m_performed.pop_back();
    m_held = m_before.back();
    m_before.pop_back();
    if (m_steps[operation].kind == TextStep::Kind::Read) {
        m_readsLeft.restore(m_indexInList[operation]);
    } else if (m_steps[operation].kind == TextStep::Kind::Write) {
        m_writesLeft.restore(m_indexInList[operation]);
    }
}

Fingerprint TextMachine::state() const
{
    constexpr auto beyondOtherKinds = std::uint64_t{1} << 48U;
    return Fingerprint::of(beyondOtherKinds + m_held.length, m_held.text);
}

bool TextMachine::isPure(std::uint32_t operation) const
{
    return m_steps[operation].kind == TextStep::Kind::Read;
}

/// Returns whether the next read can no longer succeed. Appends only extend the current text, so
/// the read's result must start with that text, unless a write can happen before the read.
bool TextMachine::isDeadEnd() const
{
    const auto node = m_readsLeft.first();
    if (!CallList::isCall(node)) {
        return false;
    }
    const auto read = m_reads[CallList::operationOf(node)];
    if (isPrefixOf(m_held, m_textOf[read])) {
        return false;
    }
    const auto write = m_writesLeft.first();
    return !CallList::isCall(write)
        || m_spans[m_writes[CallList::operationOf(write)]].invoked > m_spans[read].ended;
}

Fingerprint TextMachine::effectOf(std::uint32_t operation) const
{
    const auto& step = m_steps[operation];
    Fingerprint effect = Fingerprint::of(static_cast<std::uint64_t>(step.kind), step.text.size());
    for (std::size_t i = 0; i < step.text.size(); ++i) {
        effect ^= Fingerprint::of(i + 16, static_cast<unsigned char>(step.text[i]));
    }
    return effect;
}

} // namespace lightcone::analysis::checkers
