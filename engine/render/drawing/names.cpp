#include "engine/render/drawing/names.h"

#include <algorithm>
#include <set>

namespace lightcone::render {

namespace {

constexpr std::size_t longestShownName = 15; ///< in bytes; long enough for an IPv4 address
constexpr std::string_view nameJoints = ".-_:/@ ";

using NameList = std::vector<std::string>;

bool isLongName(const std::string& name)
{
    return name.size() > longestShownName;
}

std::string portIn(const std::string& name)
{
    const auto colon = name.find_last_not_of("0123456789");
    const auto scheme = name.find("://");
    const auto host = scheme != std::string::npos ? scheme + 3 : 0;
    const bool has = colon != std::string::npos && name[colon] == ':'
        && (name.find(':', host) == colon || name.ends_with("]" + name.substr(colon)));
    return has ? name.substr(colon) : std::string();
}

/// Returns the host name without scheme, domain and port. An IPv4 address is kept whole.
std::string hostIn(std::string name)
{
    if (const auto scheme = name.find("://"); scheme != std::string::npos) {
        name.erase(0, scheme + 3);
    }
    name.resize(name.size() - portIn(name).size());
    const bool isAddress = name.find_first_not_of("0123456789.") == std::string::npos;
    return isAddress ? name : name.substr(0, name.find('.'));
}

/// Removes the common suffix of the names, and as much of their common prefix as is needed to make
/// them short. Names are only cut at separators such as "-" and ".".
NameList differingParts(NameList names)
{
    const auto first = names.front();
    auto head = first.size();
    auto tail = first.size();
    for (const auto& name : names) {
        const auto front = std::ranges::mismatch(name, first).in1 - name.begin();
        const auto back = std::mismatch(name.rbegin(), name.rend(), first.rbegin(), first.rend());
        head = std::min(head, static_cast<std::size_t>(front));
        tail = std::min(tail, static_cast<std::size_t>(back.first - name.rbegin()));
    }
    const auto joint = first.find_first_of(nameJoints, first.size() - tail);
    tail = joint != std::string::npos && joint > head ? first.size() - joint : 0;
    std::size_t longest = 0;
    for (auto& name : names) {
        name.resize(name.size() - std::min(tail, name.size() - head));
        longest = std::max(longest, name.size());
    }
    std::size_t begin = 0;
    for (auto next = first.find_first_of(nameJoints);
         next < head && longest - begin > longestShownName;
         next = first.find_first_of(nameJoints, begin)) {
        begin = next + 1;
    }
    for (auto& name : names) {
        name.erase(0, begin);
    }
    return names;
}

/// Shortens a long name by replacing its middle with an ellipsis.
std::string withoutMiddle(const std::string& name)
{
    constexpr std::size_t kept = longestShownName / 2;
    if (!isLongName(name)) {
        return name;
    }
    const auto startOfLetter = [&name](std::size_t at) {
        while (at > 0 && (static_cast<unsigned char>(name[at]) & 0xC0U) == 0x80U) {
            --at;
        }
        return at;
    };
    return name.substr(0, startOfLetter(kept - 2)) + "…"
        + name.substr(startOfLetter(name.size() - kept));
}

template <class Change>
NameList eachName(NameList names, Change change)
{
    std::ranges::transform(names, names.begin(), change);
    return names;
}

} // namespace

std::vector<std::string> shortNames(std::vector<std::string> names)
{
    NameList longOnes;
    std::set<std::string> others{""};
    for (const auto& name : names) {
        if (isLongName(name)) {
            longOnes.push_back(name);
        } else {
            others.insert(name);
        }
    }
    if (longOnes.empty()) {
        return names;
    }
    const auto areDistinct = [&others](const NameList& tried) {
        auto all = others;
        return std::ranges::all_of(tried,
                                   [&](const auto& name) { return all.insert(name).second; });
    };
    const auto hosts = eachName(longOnes, hostIn);
    const auto withPorts =
        eachName(longOnes, [](const std::string& name) { return hostIn(name) + portIn(name); });
    const auto& base = areDistinct(hosts) ? hosts : areDistinct(withPorts) ? withPorts : longOnes;
    const auto parts = std::ranges::any_of(base, isLongName) ? differingParts(base) : base;
    for (const auto& tried : {eachName(parts, withoutMiddle), parts, base}) {
        if (areDistinct(tried)) {
            auto next = tried.begin();
            return eachName(std::move(names),
                            [&](const auto& name) { return isLongName(name) ? *next++ : name; });
        }
    }
    return names;
}

std::optional<trace::RunInfo> withShortNames(const trace::RunInfo& about)
{
    if (std::ranges::none_of(about.members, isLongName, &node::Member::name)) {
        return std::nullopt;
    }
    NameList names;
    names.reserve(about.members.size());
    for (const auto& member : about.members) {
        names.push_back(member.name);
    }
    names = shortNames(std::move(names));
    auto copy = about;
    for (std::size_t i = 0; i < names.size(); ++i) {
        copy.members[i].name = std::move(names[i]);
    }
    return copy;
}

} // namespace lightcone::render
