#include "engine/session/runner/text_focus.h"

#include "engine/scenario/parser/binding.h"

#include <algorithm>

namespace lightcone::session {

scenario::pacing::Focus focusOfSubjects(
    const scenario::parser::Plan& plan, const scenario::parser::PlannedLine& line,
    const std::vector<scenario::parser::FocusTarget>& subjects,
    const analysis::query::ClusterView& cluster,
    const std::function<scenario::pacing::Focus(const analysis::query::Query&)>& ofEvents)
{
    scenario::pacing::Focus focus;
    const scenario::parser::BindingContext context{&plan, &cluster};
    for (std::size_t i = 0; i < subjects.size(); ++i) {
        const auto& subject = subjects[i];
        const auto& query = line.about[i];
        if (query && query->usesEvents()) {
            focus.add(ofEvents(*query));
        } else if (query) {
            for (std::size_t node = 0; node < cluster.size(); ++node) {
                if (query->holdsFor(cluster, node)) {
                    focus.add({{cluster.id(node)}});
                }
            }
        } else if (const auto from = nodeOf(subject.what, context); from && !subject.to) {
            focus.add({{*from}});
        } else if (const auto to = from ? nodeOf(*subject.to, context) : from; to) {
            focus.add({{}, {{*from, *to}}});
        }
    }
    return focus;
}

std::vector<EventId> newestMatches(const analysis::query::Query& query,
                                   const trace::TracePtr& trace, EventId after, EventId last)
{
    std::vector<EventId> found;
    analysis::query::EventFilter filter(query, trace);
    filter.skipTo(after);
    while (filter.processedCount() < last.value) {
        if (filter.matchNext()) {
            found.emplace_back(filter.processedCount());
        }
    }
    const auto old = found.size() - std::min(found.size(), scenario::pacing::maxFocusEvents);
    found.erase(found.begin(), found.begin() + static_cast<std::ptrdiff_t>(old));
    return found;
}

} // namespace lightcone::session
