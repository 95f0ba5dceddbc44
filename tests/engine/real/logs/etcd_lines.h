#pragma once

#include <fmt/format.h>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// Builds an etcd log from abbreviated lines. A, B and C stand for member ids. "3.5 text" is a line
/// at 3.5 seconds after noon, and "!" before the text makes it a warning.
inline std::string etcdLog(const std::vector<std::string>& lines,
                           std::string_view form = "2026-03-01 12:00:{0:09.6f} {1} | raft: {2}\n")
{
    std::string log;
    for (const auto& line : lines) {
        if (line.front() > '9') {
            log += line + '\n';
            continue;
        }
        auto text = line.substr(line.find(' ') + 1);
        const bool warns = text.starts_with('!');
        text = " " + text.substr(warns ? 1 : 0) + " ";
        for (const char id : {'A', 'B', 'C'}) {
            for (const char after : {' ', ']'}) {
                const std::string word{' ', id, after};
                for (std::size_t at = 0; (at = text.find(word)) != std::string::npos;) {
                    text.replace(at + 1, 1, std::string(12, static_cast<char>(id + 'a' - 'A')));
                }
            }
        }
        log += fmt::format(fmt::runtime(form), std::stod(line), warns ? 'W' : 'I',
                           text.substr(1, text.size() - 2));
    }
    return log;
}

inline std::vector<std::string> etcdStart(const std::string& time, const std::string& id,
                                          const std::string& name, int term)
{
    return {time + " etcd Version: 3.4.0", time + " name = " + name,
            fmt::format("{} {}starting member {} in cluster 77", time, term > 0 ? "re" : "", id),
            fmt::format("{} {} became follower at term {}", time, id, term),
            fmt::format("{} newRaft {} [peers: [], term: {}, commit: 3, applied: 0, lastindex: 3, "
                        "lastterm: 1]",
                        time, id, term)};
}

} // namespace lightcone::real::logs
