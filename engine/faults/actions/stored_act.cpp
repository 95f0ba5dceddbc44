#include "engine/faults/actions/stored_act.h"

#include "engine/faults/actions/forms.h"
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
        if (member != about.members.end() && !std::ranges::contains(stored.nodes, member->id)) {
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
        } else if constexpr (NodeConditionForm<Form>) {
            const auto rest = act.conditionText();
            stored.settings = rest.contains('=') ? rest : "";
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
    void operator()(const EndFault& act) const { std::visit(*this, act.fault); }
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
        // Find the members that an operator's request names, as in "b1", "backend=b1" or "{n1,
        // n2}".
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

/// Calls `visit` with the action and the repetition of each valid line, except for `at #` lines.
template <class Visit>
void forEachScriptedAct(std::string_view scenario, Visit visit)
{
    auto read = splitLogicalLines(scenario);
    if (!read) {
        return;
    }
    for (auto& line : read->lines) {
        separateArrows(line);
        WordReader words(line);
        try {
            if (words.takeIf("at")) {
                if (words.peek().starts_with('#')) {
                    continue;
                }
                words.readDuration("a time");
            }
            if (const auto* card = findVerb(words.peek())) {
                const auto repetition = forms::takeRepetition(words);
                forms::takeLength(words);
                words.take("a verb");
                visit(card->read(words, card->verb), repetition);
            }
        } catch (const Error&) {
            continue;
        }
    }
}

} // namespace

std::optional<Act> parseActEvent(const trace::Event& event)
{
    return event.kind == trace::Kind::Act ? parseAct(trace::textOf(event)) : std::nullopt;
}

std::vector<Act> scriptedActsOf(std::string_view scenario)
{
    std::vector<Act> all;
    forEachScriptedAct(scenario, [&](Act act, const auto&) { all.push_back(std::move(act)); });
    return all;
}

std::vector<RepeatedAct> repeatedActsOf(std::string_view scenario)
{
    std::vector<RepeatedAct> all;
    if (scenario.contains("every")) {
        forEachScriptedAct(scenario, [&](Act act, const std::optional<Repetition>& repetition) {
            if (repetition) {
                all.push_back({std::move(act), *repetition});
            }
        });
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
