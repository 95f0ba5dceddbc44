#include "engine/trace/symptom_log.h"

#include "engine/describe/printable.h"
#include "engine/describe/utf8.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace lightcone::trace {
namespace {

/// The labels of the three symptom levels, followed by the labels of the two ways in which a
/// symptom ends.
constexpr std::array<std::string_view, 5> symptomLabels{"alarm", "warning", "unwatched", "over",
                                                        "unseen"};
constexpr std::size_t lastSymptomLevel = 2;

template <class Symptoms>
auto sameSymptomIn(Symptoms& all, const Symptom& symptom)
{
    return std::ranges::find_if(all, [&](const Symptom& each) { return each.isSame(symptom); });
}

/// Truncates and sanitises the symptom's texts, which come from other machines, so that the note
/// can be parsed again.
void fitIntoNote(Symptom& symptom)
{
    constexpr std::size_t longest = 600;
    symptom.text = describe::printableLine(describe::utf8Prefix(symptom.text, longest));
    for (auto* word : {&symptom.name, &symptom.node, &symptom.peer}) {
        *word = describe::printableLine(describe::utf8Prefix(*word, longest));
        std::ranges::replace_if(*word, [](char c) { return c == ' ' || c == '['; }, '_');
    }
}

} // namespace

std::string_view toText(Symptom::Level level)
{
    return symptomLabels.at(static_cast<std::size_t>(level));
}

NodeId memberNamed(const RunInfo& about, std::string_view name)
{
    const auto found = std::ranges::find(about.members, name, &node::Member::name);
    return found != about.members.end() ? found->id : NodeId{};
}

std::vector<LinkState> withLostConnections(std::vector<LinkState> links, const RunInfo& about,
                                           const std::vector<Symptom>& symptoms)
{
    const auto ends = [](const LinkState& link) { return std::pair(link.from, link.to); };
    for (const auto& each : symptoms) {
        const LinkState lost{memberNamed(about, each.node), memberNamed(about, each.peer)};
        if (each.name == disconnectedSymptom && lost.from && lost.to) {
            const auto known = std::ranges::find(links, ends(lost), ends);
            (known != links.end() ? *known : links.emplace_back(lost)).cut = true;
        }
    }
    return links;
}

std::string SymptomNote::text() const
{
    auto identity = fmt::format("{} {} {}", symptom.name, symptom.node, symptom.peer);
    identity.erase(identity.find_last_not_of(' ') + 1);
    return fmt::format("{}: {} [{}]",
                       status == Status::Active
                           ? toText(symptom.level)
                           : symptomLabels.at(lastSymptomLevel + static_cast<std::size_t>(status)),
                       symptom.text, identity);
}

void SymptomNote::applyTo(std::vector<Symptom>& lasting) const
{
    const auto same = sameSymptomIn(lasting, symptom);
    if (same != lasting.end() && status == Status::Active) {
        *same = symptom;
    } else if (same != lasting.end()) {
        lasting.erase(same);
    } else if (status == Status::Active && lasting.size() < 2 * maxSymptoms) {
        lasting.push_back(symptom);
    }
}

std::optional<SymptomNote> symptomNoteIn(std::string_view text)
{
    const auto word = static_cast<std::size_t>(
        std::ranges::find(symptomLabels, takeUpTo(text, ": ")) - symptomLabels.begin());
    const auto open = text.rfind(" [");
    if (word == symptomLabels.size() || open == std::string_view::npos || !text.ends_with(']')) {
        return std::nullopt;
    }
    SymptomNote note{{.text = std::string(text.substr(0, open))}};
    auto identity = text.substr(open + 2, text.size() - open - 3);
    for (auto* part : {&note.symptom.name, &note.symptom.node, &note.symptom.peer}) {
        *part = takeUpTo(identity, " ");
    }
    if (word > lastSymptomLevel) {
        note.status = static_cast<SymptomNote::Status>(word - lastSymptomLevel);
    } else {
        note.symptom.level = static_cast<Symptom::Level>(word);
    }
    return note;
}

std::optional<SymptomNote> symptomNoteOf(const RunInfo& about, const Event& event)
{
    return event.kind == Kind::Note && !event.node && !capabilitiesOf(about).seesStart
        ? symptomNoteIn(textOf(event))
        : std::nullopt;
}

std::vector<std::string> SymptomLog::update(std::vector<Symptom> found, bool anyAnswers,
                                            Instant now)
{
    std::ranges::stable_sort(found, {}, &Symptom::level);
    found.resize(std::min(found.size(), maxSymptoms));
    std::ranges::for_each(found, fitIntoNote);
    const auto has = [](const std::vector<Symptom>& all, const Symptom& symptom) {
        return sameSymptomIn(all, symptom) != all.end();
    };
    // Report a changed text at most every 5 s, because a number in the text may change with each
    // poll.
    const bool renewsTexts = now - m_notedAt >= std::chrono::seconds(5);
    std::vector<std::string> notes;
    const auto note = [&](const SymptomNote& made) {
        made.applyTo(m_present);
        notes.push_back(made.text());
        m_notedAt = now;
    };
    for (const auto& each : std::vector(m_present)) {
        if (!has(found, each) && !has(m_previous, each)) {
            const bool isSeen = anyAnswers && !has(found, {unreachedSymptom, each.node})
                && !has(found, {unreachedSymptom, each.peer});
            note({each, isSeen ? SymptomNote::Status::Resolved : SymptomNote::Status::Unseen});
        }
    }
    for (const auto& each : found) {
        const auto reported = sameSymptomIn(m_present, each);
        // That a member is not polled follows from the addresses, and needs no second poll.
        const bool isNews = reported == m_present.end()
            ? has(m_previous, each) || each.name == notPolledSymptom
            : reported->level != each.level || (renewsTexts && reported->text != each.text);
        if (isNews && &each == &*sameSymptomIn(found, each)) {
            note({each});
        }
    }
    m_previous = std::move(found);
    return notes;
}

} // namespace lightcone::trace
