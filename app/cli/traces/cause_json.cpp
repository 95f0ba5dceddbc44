#include "app/cli/traces/cause_json.h"

#include "engine/explain/episodes/episode_text.h"

namespace lightcone::cli {

boost::json::value nodeNameJson(NodeId node, const trace::RunInfo& about)
{
    return node ? boost::json::value(about.nameOf(node)) : nullptr;
}

boost::json::value eventNumberJson(EventId event)
{
    return event ? boost::json::value(event.value) : nullptr;
}

boost::json::array nodeNamesJson(const std::vector<NodeId>& nodes, const trace::RunInfo& about)
{
    boost::json::array names;
    for (const auto node : nodes) {
        names.emplace_back(about.nameOf(node));
    }
    return names;
}

boost::json::array eventNumbersJson(const std::vector<EventId>& events)
{
    boost::json::array numbers;
    for (const auto event : events) {
        numbers.emplace_back(event.value);
    }
    return numbers;
}

boost::json::value causeJson(const analysis::requests::CausePtr& cause, const trace::RunInfo& about)
{
    return cause ? causeJson(*cause, about) : nullptr;
}

boost::json::value causeJson(const analysis::requests::CauseChain& cause,
                             const trace::RunInfo& about)
{
    const auto& rows = about.card.pictures.waits;
    auto all = cause.waits;
    std::ranges::copy_if(cause.beliefs, std::back_inserter(all), [&](const auto& each) {
        return !std::ranges::contains(cause.waits, each);
    });
    boost::json::array waits;
    for (const auto& wait : all) {
        const bool isNamed = wait.row > 0 && wait.row <= rows.size();
        waits.push_back(boost::json::object{
            {"name", isNamed ? boost::json::value(rows[wait.row - 1].name) : nullptr},
            {"node", nodeNameJson(wait.node, about)},
            {"peers", nodeNamesJson(wait.peers, about)},
            {"needed", wait.needed},
            {"event", eventNumberJson(wait.step)}});
    }
    boost::json::array rootCauses;
    for (const auto& rootCause : cause.rootCauses) {
        rootCauses.push_back(
            boost::json::object{{"kind", toText(rootCause.kind)},
                                {"node", nodeNameJson(rootCause.node, about)},
                                {"peer", nodeNameJson(rootCause.peer, about)},
                                {"fault", eventNumberJson(rootCause.fault)},
                                {"evidence", eventNumberJson(rootCause.evidence)}});
    }
    return boost::json::object{{"text", explain::episodes::causeText(cause, about, {})},
                               {"waits", std::move(waits)},
                               {"obstacles", std::move(rootCauses)},
                               {"faults", eventNumbersJson(cause.faults)}};
}

} // namespace lightcone::cli
