#include "engine/faults/actions/stored_act.h"

#include "engine/faults/actions/logical_line.h"
#include "engine/faults/actions/verbs.h"
#include "engine/node/catalog.h"
#include "engine/trace/event_text.h"

#include <algorithm>

namespace lightcone::faults::actions {

namespace {

bool needsOperator(const node::Card& card, std::string_view request)
{
    const auto found = std::ranges::find(card.requests, request, &node::RequestCard::name);
    return found != card.requests.end() && found->needsOperator;
}

struct StoredActReader
{
    const trace::RunInfo& about;
    StoredAct& stored;

    void addMember(std::string_view name) const
    {
        const auto member = std::ranges::find(about.members, name, &node::Member::name);
        if (member != about.members.end() && std::ranges::count(stored.nodes, member->id) == 0) {
            stored.nodes.push_back(member->id);
        }
    }
    void add(const std::optional<NodeReference>& who) const
    {
        if (!who || who->query) {
            return;
        }
        addMember(who->source.text);
        if (const auto* region = findRegion(about.regions, who->source.text)) {
            stored.regions.push_back(region->name);
            for (const auto node : region->nodes) {
                addMember(about.nameOf(node));
            }
        }
    }

    template <class Form>
    void operator()(const Form& act) const
    {
        if constexpr (requires { act.node; }) {
            add(act.node);
        } else if constexpr (requires { act.from; }) {
            add(act.from);
            add(act.to);
        }
        if constexpr (requires { act.settings; }) {
            stored.settings = toText(act.settings);
        } else if constexpr (
            std::is_same_v<
                Form, SetClock> || std::is_same_v<Form, SetDisk> || std::is_same_v<Form, SetCpu>) {
            const auto rest = toText(act).substr(lineOf(stored.verb, toText(act.node)).size() + 1);
            stored.settings = rest.find('=') != std::string::npos ? rest : "";
        }
    }
    void operator()(const Partition& act) const
    {
        for (const auto& group : act.groups) {
            for (const auto& who : group) {
                add(who);
            }
        }
    }
    void operator()(const EndFault& act) const
    {
        stored.verb = verbOf(faultOf(act));
        std::visit(*this, act.fault);
        stored.verb = Verb::End;
    }
    void operator()(const MessageAction& act) const
    {
        stored.message = act.message;
        if (act.name) {
            (*this)(*act.name);
        }
    }
    void operator()(const Request& act) const
    {
        auto [name, rest] = splitVerb(act.body.text);
        const auto* protocol = node::findProtocol(about.card.id);
        stored.request = act.body.text;
        stored.isOperatorRequest = needsOperator(about.card, name)
            || (protocol != nullptr && needsOperator(protocol->card(), name));
        // "b1", "backend=b1", "{n1, n2}"
        while (stored.isOperatorRequest && !rest.empty()) {
            const auto word = rest.substr(0, rest.find_first_of(" =,{}[]"));
            if (!rest.substr(word.size()).starts_with('=')) {
                addMember(word);
            }
            rest.remove_prefix(std::min(word.size() + 1, rest.size()));
        }
        add(act.to);
    }
};

} // namespace

std::optional<Act> parseActEvent(const trace::Event& event)
{
    return event.kind == trace::Kind::Act ? parseAct(trace::textOf(event)) : std::nullopt;
}

std::vector<Act> scriptedActsOf(std::string_view scenario)
{
    std::vector<Act> all;
    const auto read = splitLogicalLines(scenario);
    for (const auto& line : read ? read->lines : std::vector<LogicalLine>()) {
        const std::size_t verb = line.word(0) == "at" ? 2 : 0;
        if (verb >= line.words.size() || (verb > 0 && line.word(1).starts_with('#'))) {
            continue;
        }
        auto text = line.source.text.substr(line.words[verb].begin);
        if (const auto arrow = text.find("->"); arrow != std::string::npos) {
            text.replace(arrow, 2, " -> ");
        }
        if (auto act = parseAct(text)) {
            all.push_back(std::move(*act));
        }
    }
    return all;
}

StoredAct actOf(const trace::RunInfo& about, const trace::Event& event)
{
    StoredAct stored;
    if (const auto act = parseActEvent(event)) {
        stored.verb = verbOf(*act);
        std::visit(StoredActReader{about, stored}, *act);
        const auto* link = std::get_if<ConfigureLink>(&*act);
        if (const auto change = link != nullptr ? changeOf(*link) : fail({})) {
            stored.link = *change;
        }
    }
    return stored;
}

} // namespace lightcone::faults::actions
