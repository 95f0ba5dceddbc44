#include "views/common/run/queries/search_query.h"

#include "engine/render/algorithm/rule_template.h"
#include "engine/render/algorithm/step_rules.h"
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

/// Returns the texts that the diagram and the list of events show for an event.
QString shownTextOf(const trace::Trace& trace, EventId id, const render::Vocabulary& vocabulary)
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
        if (!mustStandAlone || (!continuesAt(at - 1) && !continuesAt(at + word.size()))) {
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
    return Query::ofPredicate(
        typed.toStdString(),
        [words = typed.split(separators, Qt::SkipEmptyParts),
         vocabulary = run.vocabulary()](const trace::Trace& trace, EventId id) {
            const auto text = shownTextOf(trace, id, vocabulary);
            return std::ranges::all_of(
                words, [&text](const QString& word) { return containsWord(text, word); });
        });
}

} // namespace lightcone::common::run
