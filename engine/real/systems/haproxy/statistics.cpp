#include "engine/real/systems/haproxy/statistics.h"

#include "engine/real/systems/haproxy/wire.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <utility>

namespace lightcone::real::systems::haproxy {

namespace {

/// Removes one line from `csv` and returns its fields. A quoted field may contain commas, and is
/// returned with its quotes.
std::vector<std::string_view> takeFields(std::string_view& csv)
{
    constexpr std::size_t maxFields = 1'000;
    auto line = csv.substr(0, csv.find('\n'));
    csv.remove_prefix(std::min(line.size() + 1, csv.size()));
    line.remove_suffix(line.ends_with('\r') ? 1 : 0);
    std::vector<std::string_view> fields;
    while (!line.empty() && fields.size() < maxFields) {
        std::size_t end = 0;
        for (bool quoted = false; end < line.size() && (quoted || line[end] != ','); ++end) {
            quoted = quoted != (line[end] == '"');
        }
        fields.push_back(line.substr(0, end));
        line.remove_prefix(std::min(end + 1, line.size()));
    }
    return fields;
}

class CsvRow
{
public:
    using Columns = std::map<std::string_view, std::size_t>;

    CsvRow(const Columns& columns, std::vector<std::string_view> fields)
        : m_columns(&columns)
        , m_fields(std::move(fields))
    {
    }

    [[nodiscard]] std::string text(std::string_view column) const
    {
        constexpr std::size_t longest = 200;
        std::string text(field(column).substr(0, longest));
        std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
        return text;
    }

    /// Returns the column's number, capped so that neither a sum over all rows nor a conversion to
    /// nanoseconds can overflow.
    [[nodiscard]] std::uint64_t number(std::string_view column) const
    {
        return std::min(leadingNumber(field(column)), std::uint64_t{1} << 42U);
    }

    [[nodiscard]] Duration time(std::string_view column) const
    {
        return std::chrono::milliseconds(number(column));
    }

private:
    [[nodiscard]] std::string_view field(std::string_view column) const
    {
        const auto found = m_columns->find(column);
        return found != m_columns->end() && found->second < m_fields.size()
            ? m_fields[found->second]
            : std::string_view();
    }

    const Columns* m_columns;
    std::vector<std::string_view> m_fields;
};

/// Returns the result of the last health check, such as "L7STS 503", if that check failed, and
/// otherwise "". HAProxy prefixes the result with "* " while the next check is running.
std::string failedCheckOf(const CsvRow& row)
{
    auto status = row.text("check_status");
    status.erase(0, status.starts_with("* ") ? 2 : 0);
    if (status.empty() || status == "INI" || status == "UNK" || status.contains("OK")) {
        return {};
    }
    const auto code = row.number("check_code");
    return code == 0 ? status : status + " " + std::to_string(code);
}

/// Derives a server's health from the first word of its status. The rest varies: "UP 1/3" is going
/// down, "DOWN 1/2" is coming up, and "MAINT (via web/s1)" names a cause. HAProxy also reports "UP
/// 1/3" before the first check and during recovery, so the check's result decides for "UP".
Standing serverStatusOf(const CsvRow& row)
{
    const auto status = row.text("status");
    const auto word = status.substr(0, status.find_first_of(" ("));
    if (word == "UP" && row.text("check_status").ends_with("INI")) {
        return Standing::Unchecked;
    }
    if (word == "UP") {
        return failedCheckOf(row).empty() ? Standing::Up : Standing::Suspect;
    }
    return word == "DOWN"                   ? Standing::Down
        : word == "DRAIN" || word == "NOLB" ? Standing::Drained
        : word == "MAINT"                   ? Standing::Maintenance
                                            : Standing::Unchecked;
}

ServerStatistics serverOf(const CsvRow& row)
{
    return {row.text("pxname"),
            row.text("svname"),
            row.text("addr"),
            {.standing = serverStatusOf(row),
             .weight = row.number(row.text("uweight").empty() ? "weight" : "uweight"),
             .inFlight = row.number("scur"),
             .queued = row.number("qcur"),
             .chosen = row.number("stot"),
             .errors = row.number("econ") + row.number("eresp"),
             .meanTime = row.time("rtime"),
             .peakTime = row.time("rtime_max"),
             .check = failedCheckOf(row)}};
}

void addProxy(const CsvRow& row, State& balancer)
{
    constexpr std::size_t maxAlarms = 16;
    balancer.queue += row.number("qcur");
    balancer.requests += row.number("stot");
    balancer.failed += row.number("hrsp_5xx");
    balancer.retries += row.number("wretr");
    balancer.redispatches += row.number("wredis");
    if (row.text("status").starts_with("DOWN") && balancer.alarms.size() < maxAlarms) {
        balancer.alarms.push_back(row.text("pxname") + " has no server");
    }
}

/// Records the row's response counts. A `listen` section has two rows with the same name. Only the
/// first is kept: it is the frontend's row, which counts all responses.
void addResponses(const CsvRow& row, const std::string& name, Statistics& read)
{
    constexpr std::size_t maximum = 8192;
    ResponseCounts counts{row.number("stot"), row.number("econ") + row.number("eresp")};
    if (!row.text("hrsp_5xx").empty()) {
        counts = {0, row.number("hrsp_5xx")};
        for (const auto* column : {"hrsp_2xx", "hrsp_3xx", "hrsp_4xx", "hrsp_5xx"}) {
            counts.all += row.number(column);
        }
    } else if (row.text("econ").empty()) {
        return;
    }
    if (read.responses.size() < maximum) {
        read.responses.try_emplace(name, counts);
    }
}

void addHealth(const CsvRow& row, const ServerStatistics& server, Statistics& read)
{
    using Level = trace::Symptom::Level;
    const auto name = server.identity();
    const auto& figures = server.metrics;
    const auto add = [&](const char* kind, const std::string& text, Level level) {
        if (read.symptoms.size() < Statistics::maxServers / (level == Level::Alarm ? 1 : 2)) {
            read.symptoms.push_back({kind, "", name, name + text, level});
        }
    };
    ++read.serverCount;
    if (figures.standing == Standing::Down) {
        add("unhealthy", figures.check.empty() ? " is down" : " is down: " + figures.check,
            Level::Alarm);
    } else if (figures.standing == Standing::Drained) {
        add("drained", " is drained", Level::Warning);
    } else if (figures.standing != Standing::Maintenance) {
        addResponses(row, name, read);
    } else if (!row.text("status").ends_with("(resolution)")) {
        // "MAINT (resolution)" is only an unused slot of a server template, so it gets no warning.
        add("maintenance", " is in maintenance", Level::Warning);
    }
}

} // namespace

Result<Statistics> readStatistics(std::string_view csv, std::string_view proxy)
{
    if (!csv.starts_with("# pxname,")) {
        return fail("does not answer with HAProxy's statistics");
    }
    csv.remove_prefix(2);
    CsvRow::Columns columns;
    std::size_t place = 0;
    for (const auto name : takeFields(csv)) {
        columns.emplace(name, place++);
    }
    Statistics read;
    std::vector<ServerStatistics> resting;
    // The proxies that have servers. Others, such as the stats page, are not counted as backends.
    std::set<std::string> served;
    std::set<std::string> algorithms;
    while (!csv.empty()) {
        const CsvRow row(columns, takeFields(csv));
        const auto name = row.text("pxname");
        const auto type = proxy.empty() || name == proxy ? row.text("type") : "";
        if (type == "2") {
            auto server = serverOf(row);
            addHealth(row, server, read);
            auto& list = server.metrics.standing == Standing::Maintenance ? resting : read.servers;
            if (list.size() < Statistics::maxServers) {
                list.push_back(std::move(server));
            }
            served.insert(name);
        } else if (type == "1" && served.contains(name)) {
            addProxy(row, read.balancer);
            algorithms.insert(row.text("algo"));
            addResponses(row, name, read);
        } else if (type == "0") {
            addResponses(row, name, read);
        }
    }
    for (const auto& alarm : read.balancer.alarms) {
        read.symptoms.insert(read.symptoms.begin(), {"alarm", "", alarm, alarm});
    }
    if (!proxy.empty() && served.empty()) {
        return fail("has no backend of that name with a server");
    }
    // HAProxy 2.6 reports the algorithm `random` as "unknown".
    if (algorithms.size() == 1 && !algorithms.contains("unknown")) {
        read.balancer.algorithm = *algorithms.begin();
    }
    resting.resize(std::min(resting.size(), Statistics::maxServers - read.servers.size()));
    read.servers.insert(read.servers.end(), resting.begin(), resting.end());
    return read;
}

void RecentShares::updateShares(std::vector<ServerStatistics>& servers)
{
    constexpr std::uint64_t enough = 100;
    Sample now;
    for (const auto& server : servers) {
        now.total += now.counts[server.identity()] = server.metrics.chosen;
    }
    // The counters were reset by a reload or by `clear counters all`.
    if (now.total < m_samples.back().total) {
        m_samples = {Sample{}};
    }
    if (now.total > m_samples.back().total) {
        m_samples.push_back(now);
    }
    while (m_samples.size() > 1 && now.total - m_samples[1].total >= enough) {
        m_samples.pop_front();
    }
    auto& before = m_samples.front().counts;
    double sum = 0;
    for (auto& server : servers) {
        const auto found = before.find(server.identity());
        const auto count = server.metrics.chosen;
        const auto then = found != before.end() ? std::min(found->second, count) : 0;
        sum += server.metrics.share = static_cast<double>(count - then);
    }
    for (auto& server : servers) {
        server.metrics.share /= std::max(sum, 1.0);
    }
}

std::vector<trace::Symptom>
RecentFailures::find(const std::map<std::string, ResponseCounts>& counters, Instant now)
{
    constexpr Duration recent = std::chrono::seconds(5);
    constexpr std::uint64_t enough = 10;
    constexpr std::uint64_t minFailures = 3;
    std::erase_if(m_windows, [&](const auto& each) { return !counters.contains(each.first); });
    std::vector<trace::Symptom> found;
    for (const auto& [name, counts] : counters) {
        auto& [samples, fails] = m_windows[name];
        if (!samples.empty()
            && (counts.all < samples.back().second.all
                || counts.failed < samples.back().second.failed)) {
            // The counters were reset by a reload or by `clear counters all`.
            samples = {{now, ResponseCounts{}}};
        }
        if (samples.empty() || counts.all > samples.back().second.all) {
            samples.emplace_back(now, counts);
        }
        while (samples.size() > 1 && now - samples[1].first >= recent
               && counts.all - samples[1].second.all >= enough) {
            samples.pop_front();
        }
        const auto failed = counts.failed - samples.front().second.failed;
        const auto all =
            std::max({counts.all - samples.front().second.all, failed, std::uint64_t{1}});
        const auto percent = 100 * failed / all;
        fails = fails ? percent >= 5 : percent >= 10 && failed >= minFailures;
        if (fails) {
            found.push_back(
                {"failing", "", name,
                 fmt::format("{} % of the newest requests to {} failed", percent, name)});
        }
    }
    return found;
}

State serverState(std::string identity, std::span<const Upstream> views)
{
    // The role for each value of Standing, in the order of that enum.
    constexpr std::array roles{Role::Backend, Role::Suspect,     Role::Down,
                               Role::Drained, Role::Maintenance, Role::Backend};
    const auto& first = views.front();
    State state{.role = roles.at(static_cast<std::size_t>(first.standing)),
                .server = std::move(identity),
                .check = first.standing == Standing::Unchecked ? "not checked" : first.check};
    for (const auto& view : views) {
        state.atWork += view.inFlight;
        state.queue += view.inFlight + view.queued;
    }
    return state;
}

} // namespace lightcone::real::systems::haproxy
