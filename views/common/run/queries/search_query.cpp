#include "views/common/run/queries/search_query.h"

#include "engine/render/algorithm/rule_template.h"
#include "engine/render/algorithm/step_facts.h"
#include "engine/render/diagram/step_labels.h"
#include "engine/render/drawing/label.h"
#include "engine/trace/event_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace lightcone::common::run {
namespace {

using analysis::query::Query;

Result<Query> parseEventQuery(const QString& typed, const RunView& run)
{
    return Query::parse(typed.toStdString(),
                        analysis::query::QueryContext::forRun(run.trace()->about(),
                                                              analysis::query::Scope::Events));
}

/// Returns the texts that an arrow and a row of the list of events show for an event.
QString rowTextOf(const trace::Trace& trace, EventId id, const render::Vocabulary& vocabulary)
{
    const auto& event = trace[id];
    const auto& about = trace.about();
    std::string text;
    const auto add = [&text](std::string_view part) { (text += part) += '\n'; };
    for (const auto node : {event.node, event.peer}) {
        if (node) {
            add(render::displayNameOf(about, node, vocabulary));
        }
    }
    if (const auto own = trace::textOf(event); !own.empty()) {
        add(vocabulary.translate(own));
    } else if (event.kind == trace::Kind::Timer && event.tag < about.card.timers.size()) {
        add(vocabulary.displayName(about.card.timers[event.tag]));
    } else if (event.payload) {
        add(vocabulary.payloadSummary(*event.payload, about.names()));
    }
    if (render::sendEventOf(trace, id) || event.kind == trace::Kind::Request
        || event.kind == trace::Kind::Reply) {
        add(render::labelOf(trace, id, vocabulary).text);
    }
    if (const auto reason = trace.reasons().find(id)) {
        add(render::textOf(*reason, vocabulary));
    }
    return q(text) + EventFormatter::kindName(event.kind);
}

/// Tests events for words. Each copy has its own cache, and so can run on its own thread.
class WordMatcher
{
public:
    WordMatcher(QStringList words, const RunView& run)
        : m_words(std::move(words))
        , m_vocabulary(run.vocabulary())
        , m_trace(run.trace())
        , m_states(run.states())
    {
    }

    bool operator()(const trace::Trace& trace, EventId id)
    {
        auto text = rowTextOf(trace, id, m_vocabulary);
        if (trace::isStep(trace[id])) {
            text += q(stepTextOf(trace, id));
        }
        return std::ranges::all_of(
            m_words, [&text](const QString& word) { return containsWord(text, word); });
    }

private:
    /// Returns the text of the step's box, and its title if the step is decisive.
    std::string stepTextOf(const trace::Trace& trace, EventId step)
    {
        if (step > m_readUpTo) {
            readDecisiveSteps(trace, step);
        }
        std::string text;
        for (const auto& part :
             render::labelOfStep(trace, step, {.changes = &m_changes}, m_vocabulary).texts) {
            text += '\n' + part.text;
        }
        const std::span facts(
            std::ranges::equal_range(m_facts, step, {}, &render::StepFact::event));
        return facts.empty()
            ? text
            : text + '\n' + render::titleOfFacts(trace, nullptr, facts, m_vocabulary);
    }

    /// Reads the states around the next decisive steps in one pass. The values in other boxes are
    /// those of the step's message.
    void readDecisiveSteps(const trace::Trace& trace, EventId first)
    {
        constexpr std::uint64_t eventsPerPass = 2048;
        m_readUpTo = EventId(std::min(first.value + eventsPerPass, trace.size()));
        m_facts = render::decisiveRulesBetween(trace, first, m_readUpTo, node::Decision::Usual);
        m_changes = {};
        if (m_states && &trace == m_trace.get()) {
            std::vector<EventId> steps(m_facts.size());
            std::ranges::transform(m_facts, steps.begin(), &render::StepFact::event);
            m_changes.read(trace, *m_states, steps);
        }
    }

    QStringList m_words;
    render::Vocabulary m_vocabulary;
    trace::TracePtr m_trace; ///< the trace to which the states belong
    std::shared_ptr<const trace::StateSource> m_states;
    EventId m_readUpTo;
    std::vector<render::StepFact> m_facts;
    render::LogChangeCache m_changes;
};

} // namespace

bool containsWord(const QString& text, const QString& word)
{
    const bool mustStandAlone = std::ranges::any_of(word, [](QChar c) { return c.isDigit(); });
    // Chinese has no spaces between words, so only other letters and digits continue a word.
    const auto continuesAt = [&text](qsizetype at) {
        return at >= 0 && at < text.size() && text[at].isLetterOrNumber()
            && text[at].script() != QChar::Script_Han;
    };
    for (auto at = text.indexOf(word, 0, Qt::CaseInsensitive); at >= 0;
         at = text.indexOf(word, at + 1, Qt::CaseInsensitive)) {
        const auto end = at + word.size();
        if (!mustStandAlone
            || (!(continuesAt(at) && continuesAt(at - 1))
                && !(continuesAt(end - 1) && continuesAt(end)))) {
            return true;
        }
    }
    return false;
}

bool isEventQuery(const QString& typed, const RunView& run)
{
    const auto query = parseEventQuery(typed, run);
    return query && query->usesEvents();
}

Result<Query> searchQueryOf(const QString& typed, const RunView& run)
{
    static const QRegularExpression operators(QStringLiteral(R"(==|!=|[<>~]|&&|\|\|)"));
    if (isEventQuery(typed, run) || typed.contains(operators)) {
        return parseEventQuery(typed, run);
    }
    static const QRegularExpression separators(QStringLiteral(R"([\s,:"“”→←·，：]+)"),
                                               QRegularExpression::UseUnicodePropertiesOption);
    return Query::ofPredicate(typed.toStdString(),
                              WordMatcher(typed.split(separators, Qt::SkipEmptyParts), run));
}

} // namespace lightcone::common::run
