#include "engine/real/logs/text/json_key_guesser.h"

#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/text/line_reader.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

/// The JSON keys that usually hold a meaning, with the most likely key first.
struct UsualKeys
{
    std::string_view meaning;
    std::string_view keys; ///< each key has a space before and after it
};

constexpr std::array usualKeys{
    UsualKeys{"time", " time ts timestamp @timestamp t date datetime asctime at when "},
    UsualKeys{"node",
              " node node_id nodeid node.id server server_id serverid replica member host hostname "
              "instance pod me self fields.node fields.node_id node_name replica_id instance_id "
              "process service "},
    UsualKeys{"topic", " topic level levelname severity lvl category logger "},
    UsualKeys{"text", " msg message text event log fields.message "},
    UsualKeys{"from", " from src sender "},
    UsualKeys{"to", " to dest dst receiver "},
    UsualKeys{"message", " body.type msg.type message.type msg_type msgtype rpc "},
    UsualKeys{"id", " msg_id msgid message_id messageid body.msg_id "},
    UsualKeys{"clock", " vector_clock vectorclock vclock vc "},
    UsualKeys{"role", " role "},
};

// These key names are compared with underscores removed. A key for the new role takes precedence
// over a key for the current role.
constexpr std::string_view keysOfNewRole = " newrole newstate torole tostate nextstate to new ";
constexpr std::string_view keysOfRole =
    " role state raftstate nodestate currentrole currentstate status ";
constexpr std::string_view keysOfTerm = " newterm currentterm myterm raftterm term ";

/// The nested objects in which loggers put the writer's own values. Other objects may describe
/// messages.
constexpr std::string_view ownObjects =
    " fields data details extra context attributes raft state node ";

std::size_t positionAmongKeys(std::string_view keys, const std::string& key)
{
    return keys.find(" " + key + " ");
}

} // namespace

bool JsonKeyGuesser::add(std::string_view line)
{
    return visitJsonObject(line, [this](auto path, auto written) { addValue(path, written); });
}

void JsonKeyGuesser::addValue(std::string_view path, std::string_view written)
{
    const auto lower = inLowerCase(path);
    if ((written[0] == '{' || written[0] == '[') && lower.find("clock") == lower.npos
        && lower != "vc") {
        return;
    }
    std::string room;
    auto value = unquoteJson(written, room);
    const auto role = raftRoleIn(value);
    auto& key = m_keys.try_emplace(lower, Key{std::string(path)}).first->second;
    ++key.values;
    key.roles += role ? 1 : 0;
    key.counts += !value.empty() && value.find_first_not_of("0123456789") == value.npos ? 1 : 0;
    m_hasCandidates = m_hasCandidates || role == RaftRole::Candidate;
    m_speaksOfLeaders =
        m_speaksOfLeaders || role || inLowerCase(value).find("leader") != value.npos;
    if (m_dated.empty() && takeTimestamp(value) && value.empty()) {
        m_dated = path;
    }
}

const JsonKeyGuesser::Key* JsonKeyGuesser::usualKeyFor(std::string_view meaning) const
{
    const auto keys = std::ranges::find(usualKeys, meaning, &UsualKeys::meaning)->keys;
    const auto placeOf = [&](const auto& each) { return positionAmongKeys(keys, each.first); };
    const auto best = std::ranges::min_element(m_keys, {}, placeOf);
    return best != m_keys.end() && placeOf(*best) != keys.npos ? &best->second : nullptr;
}

/// Returns a field for each key that is in `names` and has had a value of the right kind. Each
/// field is marked as a guess, because the key may describe a message instead of the writer.
std::vector<MeaningAssignment> JsonKeyGuesser::raftFields(std::string_view meaning,
                                                          std::string_view names,
                                                          std::size_t Key::* fitting) const
{
    std::multimap<std::pair<bool, std::size_t>, std::string> found;
    for (const auto& [lower, key] : m_keys) {
        const auto dot = lower.find('.');
        const bool isInner =
            dot != lower.npos && positionAmongKeys(ownObjects, lower.substr(0, dot)) != lower.npos;
        auto name = lower.substr(isInner ? dot + 1 : 0);
        std::erase(name, '_');
        // Skip the plain key "role", which usualKeys already covers.
        if (const auto place = positionAmongKeys(names, name);
            place != names.npos && key.*fitting > 0 && lower != "role") {
            found.emplace(std::pair(isInner, place), key.path);
        }
    }
    std::vector<MeaningAssignment> fields;
    for (const auto& each : found) {
        fields.push_back({std::string(meaning), each.second, true});
    }
    return fields;
}

std::vector<MeaningAssignment> JsonKeyGuesser::loggerFields() const
{
    auto fields =
        usualKeyFor("text") != nullptr ? allFields(false) : std::vector<MeaningAssignment>();
    std::erase_if(fields, [](const MeaningAssignment& each) {
        return each.meaning != "time" && each.meaning != "topic" && each.meaning != "text";
    });
    return fields;
}

std::vector<MeaningAssignment> JsonKeyGuesser::allFields(bool needsNode) const
{
    // Decide whether "from" and "to" describe role changes or messages. If no value is ever
    // "candidate", then "leader" may be the name of a node.
    const auto* node = usualKeyFor("node");
    const auto* from = usualKeyFor("from");
    const auto* to = usualKeyFor("to");
    const bool changesRoles = m_hasCandidates || to == nullptr || to->roles == 0
        || (from != nullptr && from->roles > 0 && node != nullptr && node->roles == 0);
    std::vector<MeaningAssignment> fields;
    const auto add = [&](std::vector<MeaningAssignment> more) {
        std::ranges::move(more, std::back_inserter(fields));
    };
    for (const auto& usual : usualKeys) {
        const auto* key = usualKeyFor(usual.meaning);
        if (usual.meaning == "role" && changesRoles) {
            add(raftFields("role", keysOfNewRole, &Key::roles));
        }
        if (key == nullptr) {
            if (usual.meaning == "time" && !m_dated.empty()) {
                fields.push_back({"time", m_dated});
            }
            // MongoDB puts the severity in "s". Other logs may use such a short key for anything,
            // so require MongoDB's "t.$date" too.
            if (usual.meaning == "topic" && m_keys.contains("s") && m_keys.contains("t.$date")) {
                fields.push_back({"topic", m_keys.at("s").path});
            }
            continue;
        }
        const bool holdsRoles = key->roles == key->values
            && (key == node ? m_hasCandidates : changesRoles && (key == from || key == to));
        // If each node has its own file, the file names the node. Only a key that begins with
        // "node" overrides the file.
        if (!holdsRoles
            && (needsNode || key != node || inLowerCase(key->path).starts_with("node"))) {
            fields.push_back({std::string(usual.meaning), key->path});
        }
    }
    if (m_speaksOfLeaders) {
        add(raftFields("role", keysOfRole, &Key::roles));
        add(raftFields("term", keysOfTerm, &Key::counts));
    }
    return fields;
}

} // namespace lightcone::real::logs
