#pragma once

#include "engine/real/programs/world/program_run.h"
#include "tests/engine/real/programs/in_chinese.h"

#include <functional>
#include <map>

namespace lightcone::real::programs {

/// A run of programs in which the test acts as the nodes, on a virtual clock.
class Rehearsal
{
public:
    struct Heard
    {
        Message message;
        Duration at;
    };

    /// Receives each message for a node, except init and topology.
    using Part = std::function<void(Rehearsal&, const Message&)>;

    explicit Rehearsal(const std::string& line)
        : m_settings(settingsOf(scenario::parser::parseScenario(
                                    "cluster program command=\"sleep 1000\" " + line)
                                    .value())
                         .value())
    {
    }

    const ProgramRunResult& run(const Part& part)
    {
        m_world.setListener({{}, [&](std::string_view line) { receive(line, part); }, {}});
        give({RunInput::Kind::Start});
        while (!m_world.over()) {
            const auto written = m_lines.empty() ? Instant::max() : m_lines.begin()->first;
            const auto arrives = m_world.cluster().due();
            m_now = std::max(m_now, std::min({written, arrives, m_world.due()}));
            if (written <= m_now) {
                give(m_lines.extract(m_lines.begin()).mapped());
            } else {
                give({arrives <= m_now ? RunInput::Kind::Arrival : RunInput::Kind::Alarm});
            }
        }
        return m_world.result();
    }

    void write(const std::string& from, const std::string& to, const std::string& body,
               Duration after = {})
    {
        const auto line = R"({"src":")" + from + R"(","dest":")" + to + R"(","body":)" + body + "}";
        const auto node = m_settings.workloadSettings.names.find(from, m_settings.nodes);
        m_lines.emplace(m_now + after,
                        RunInput{RunInput::Kind::Line, node.value_or(NodeId(1)), line});
    }

    /// Sends the "_ok" response to a message. `fields` has further JSON members, and begins with a
    /// comma.
    void answer(const Message& question, const std::string& fields = "", Duration after = {})
    {
        write(question.to, question.from,
              R"({"type":")" + std::string(question.type()) + R"(_ok","in_reply_to":)"
                  + jsonText(question.body.at("msg_id")) + fields + "}",
              after);
    }

    [[nodiscard]] std::vector<Heard> all(std::string_view type) const
    {
        std::vector<Heard> found;
        std::ranges::copy_if(m_heard, std::back_inserter(found),
                             [&](const Heard& each) { return each.message.type() == type; });
        return found;
    }

    /// Returns all violations and remarks as text.
    [[nodiscard]] std::string findings() const
    {
        expectFindingsInChinese(m_world.result().verdict);
        std::string text = m_world.result().problem;
        for (const auto& violation : m_world.result().verdict.violations) {
            text += violation.rule + ": " + violation.text + "\n";
        }
        for (const auto& remark : m_world.result().verdict.remarks) {
            text += "remark: " + remark.text + "\n";
        }
        return text;
    }

    std::map<std::string, Duration> startsAfter;
    std::string topologyFields;
    Duration topologyTakes{};

private:
    void give(RunInput input)
    {
        if (input.kind == RunInput::Kind::Line
            && m_world.cluster().processOf(input.node) == nullptr) {
            return; // the node was killed before it wrote the line
        }
        input.at = m_now;
        input.played = m_now;
        m_world.applyInput(input).value();
    }

    void receive(std::string_view line, const Part& part)
    {
        auto message = readMessage(std::string(line)).value();
        message.line = line;
        if (!message.to.starts_with('n')) {
            return;
        }
        m_heard.push_back({message, m_now - Instant()});
        if (message.type() == "init" || message.type() == "topology") {
            const bool isInit = message.type() == "init";
            answer(message, isInit ? "" : topologyFields,
                   isInit ? startsAfter[message.to] : topologyTakes);
        } else {
            part(*this, message);
        }
    }

    ProgramSettings m_settings;
    support::process::Watchdog m_watchdog;
    ProgramRun m_world{m_settings, m_watchdog};
    Instant m_now{};
    std::multimap<Instant, RunInput> m_lines;
    std::vector<Heard> m_heard;
};

} // namespace lightcone::real::programs
