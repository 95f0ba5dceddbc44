#include "engine/real/cluster/host/status.h"

#include "engine/trace/symptom_log.h"

#include <boost/json.hpp>
#include <boost/mp11.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::cluster {

namespace {

using StatusMembers = boost::describe::describe_members<NodeStatus, boost::describe::mod_public>;

void readField(const boost::json::value& json, bool& into)
{
    into = json.is_bool() && json.get_bool();
}

void readField(const boost::json::value& json, std::int64_t& into)
{
    into = json.is_int64() ? std::max<std::int64_t>(json.get_int64(), -1) : -1;
}

void readField(const boost::json::value& json, std::string& into)
{
    into = json.is_string() ? printable(std::string(json.get_string())) : "";
}

void readField(const boost::json::value& json, std::vector<trace::Symptom>& into)
{
    using Level = trace::Symptom::Level;
    for (const auto& each : json.is_array() ? json.get_array() : boost::json::array()) {
        const auto text = [&](const char* key) {
            std::string found;
            if (const auto* value =
                    each.is_object() ? each.get_object().if_contains(key) : nullptr) {
                readField(*value, found);
            }
            return found;
        };
        if (!text("name").empty() && into.size() < trace::maxSymptoms) {
            into.push_back({text("name"), "", text("peer"), text("text"),
                            text("level") == toText(Level::Alarm) ? Level::Alarm : Level::Warning});
        }
    }
}

void readField(const boost::json::value& json, std::vector<std::string>& into)
{
    if (const auto* list = json.if_array()) {
        for (const auto& each : *list) {
            readField(each, into.emplace_back());
        }
    }
}

void readField(const boost::json::value& json, std::vector<FaultInForce>& into)
{
    using Members = boost::describe::describe_members<FaultInForce, boost::describe::mod_public>;
    for (const auto& each : json.is_array() ? json.get_array() : boost::json::array()) {
        if (const auto* object = each.if_object()) {
            boost::mp11::mp_for_each<Members>([&, &fault = into.emplace_back()](auto member) {
                if (const auto* value = object->if_contains(member.name)) {
                    readField(*value, fault.*member.pointer);
                }
            });
        }
    }
}

template <class Field>
boost::json::value fieldJson(const Field& field)
{
    return boost::json::value_from(field);
}

boost::json::value fieldJson(const std::vector<trace::Symptom>& field)
{
    return conditionsJson(field);
}

/// Returns one Prometheus series for each condition that is currently active.
std::string conditionMetrics(const NodeStatus& status)
{
    auto all = status.conditions;
    for (const auto& peer : status.unreached) {
        if (status.voters.empty() || std::ranges::contains(status.voters, peer)) {
            all.push_back({trace::disconnectedSymptom, "", peer});
        }
    }
    if (!status.faults.empty()) {
        all.push_back({.name = trace::injectedSymptom, .level = trace::Symptom::Level::Warning});
    }
    if (!status.roundTripWarning.empty()) {
        all.push_back({.name = "roundTrip", .level = trace::Symptom::Level::Warning});
    }
    const auto label = [](const std::string& text) {
        return boost::json::serialize(boost::json::string(printable(text)));
    };
    std::string out = "# HELP lightcone_condition What is wrong on this node.\n"
                      "# TYPE lightcone_condition gauge\n";
    for (const auto& each : all) {
        out += fmt::format("lightcone_condition{{name={},peer={},level=\"{}\"}} 1\n",
                           label(each.name), label(each.peer), toText(each.level));
    }
    return out;
}

} // namespace

std::string namesText(const std::vector<std::string>& names)
{
    std::string text;
    for (std::size_t i = 0; i < names.size(); ++i) {
        text += (i == 0 ? "" : i + 1 == names.size() ? " and " : ", ") + names[i];
    }
    return text;
}

std::string printable(std::string text)
{
    std::ranges::replace_if(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; }, ' ');
    return text;
}

void addCondition(NodeStatus& status, trace::Symptom condition)
{
    if (condition.level == trace::Symptom::Level::Alarm) {
        status.alarms.push_back(condition.text);
    }
    status.conditions.push_back(std::move(condition));
}

boost::json::array conditionsJson(const std::vector<trace::Symptom>& all)
{
    boost::json::array out;
    for (const auto& each : all) {
        out.emplace_back(boost::json::object{{"name", each.name},
                                             {"node", each.node},
                                             {"peer", each.peer},
                                             {"level", toText(each.level)},
                                             {"text", each.text}});
    }
    return out;
}

boost::json::object statusJson(const NodeStatus& status)
{
    boost::json::object out;
    boost::mp11::mp_for_each<StatusMembers>([&](auto member) {
        const auto value = fieldJson(status.*member.pointer);
        out[member.name] = value == -1 ? boost::json::value() : value;
    });
    return out;
}

NodeStatus statusFrom(const boost::json::object& json)
{
    NodeStatus status;
    boost::mp11::mp_for_each<StatusMembers>([&](auto member) {
        if (const auto* value = json.if_contains(member.name)) {
            readField(*value, status.*member.pointer);
        }
    });
    return status;
}

std::string metricsText(const NodeStatus& status, const std::string& software)
{
    std::string out;
    const auto add = [&](std::string_view name, std::int64_t value, std::string_view help,
                         std::string_view labels = {}) {
        if (value >= 0) {
            out += fmt::format(
                "# HELP lightcone_{0} {1}\n# TYPE lightcone_{0} {2}\nlightcone_{0}{3} {4}\n", name,
                help, name.ends_with("_total") ? "counter" : "gauge", labels, value);
        }
    };
    add("build_info", 1, "The node's software version.", "{version=\"" + software + "\"}");
    add("uptime_seconds", status.upSeconds, "Time since the node started.");
    add("is_leader", status.leads ? 1 : 0, "Whether this node is the leader.");
    add("leader_changes_total", status.leaderChanges, "Leader changes that this node has seen.");
    add("term", status.termNumber, "The node's term, ballot or epoch.");
    add("committed_index", status.committed, "The last committed entry of the log.");
    add("applied_index", status.applied, "The last applied entry of the log.");
    add("compared_index", status.equalAt, "The last entry at which a peer had the same data.");
    add("peers_unreached", std::ssize(status.unreached), "Peers without a connection.");
    add("peer_round_trip_microseconds", status.roundTripMicroseconds,
        "The round-trip time to the farthest peer.");
    add("requests_total", status.requests, "Client requests received.");
    add("requests_refused_total", status.refused,
        "Requests refused because of a full disk or their size.");
    add("requests_shed_total", status.shed,
        "Requests dropped under overload or after their deadline.");
    add("requests_pending", status.pendingRequests, "Requests that await a reply.");
    add("messages_received_total", status.messages, "Protocol messages received.");
    add("disk_commits_total", status.commits, "Batches of writes made durable.");
    add("data_bytes", status.dataBytes, "The size of the data directory.");
    add("disk_free_bytes", status.freeBytes, "Free space on the data directory's file system.");
    add("disk_full", status.diskFull ? 1 : 0, "Whether a full disk blocks writes on this node.");
    add("alarms", std::ssize(status.alarms), "Problems that need an operator.");
    add("certificate_expiry_timestamp_seconds", status.certificateExpires,
        "When the node's certificate or one of its issuers expires.");
    return out + conditionMetrics(status);
}

} // namespace lightcone::real::cluster
