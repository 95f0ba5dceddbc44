#include "views/panels/stepping/choice_details.h"

#include "views/common/run/stepping/act_menus.h"
#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::panels::stepping {

using common::run::ActMenus;
using common::theme::Space;

namespace {

QMenu& popUpBelow(QToolButton& button)
{
    auto* menu = new QMenu(&button);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QMetaObject::invokeMethod(
        menu, [menu, &button] { menu->popup(button.mapToGlobal(button.rect().bottomLeft())); },
        Qt::QueuedConnection);
    return *menu;
}

} // namespace

ChoiceDetails::ChoiceDetails(const common::theme::Theme& theme, common::run::RunView& run,
                             QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_buttonRow(new QHBoxLayout)
    , m_preview(new QLabel(this))
{
    m_buttonRow->setSpacing(Space::tight);
    m_buttonRow->addStretch(1);
    m_preview->setObjectName(QStringLiteral("preview"));
    m_preview->setTextFormat(Qt::RichText);
    m_preview->setTextInteractionFlags(Qt::NoTextInteraction);
    m_preview->setWordWrap(true);
    m_preview->setMinimumWidth(1);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::small, Space::tight + 2, Space::small, Space::tight);
    rows->setSpacing(Space::tight + 2);
    rows->addLayout(m_buttonRow);
    rows->addWidget(m_preview);
}

void ChoiceDetails::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.colorOf(render::ColorRole::Calm, 0.06));
    painter.drawRoundedRect(rect(), Space::small, Space::small);
}

void ChoiceDetails::addMessageCommands(std::vector<Command>& commands,
                                       const session::Choice& choice)
{
    commands.push_back({tr("Drop"), tr("Loses the message (D)"), [this](QToolButton&) {
                            m_run.stepper().execute(session::StepCommand::Drop);
                        }});
    commands.push_back({QStringLiteral("•••"),
                        tr("Duplicate (U), delay (L) or hold (H) the message"),
                        [this, message = choice.message](QToolButton& button) {
                            if (m_run.stepper().hasCurrentList()) {
                                ActMenus::addMessageCommands(popUpBelow(button), m_run, message);
                            }
                        }});
}

void ChoiceDetails::addPuzzleCommands(std::vector<Command>& commands)
{
    const auto add = [&](session::StepCommand command, const QString& text, const QString& hint) {
        if (!m_run.stepper().state().linesOf(command).empty()) {
            commands.push_back(
                {text, hint, [this, command](QToolButton&) { m_run.stepper().execute(command); }});
        }
    };
    add(session::StepCommand::Drop, tr("Drop"), tr("Loses the message (D)"));
    add(session::StepCommand::Duplicate, tr("Duplicate"), tr("Duplicates the message (U)"));
}

/// Adds a button for each node that can receive the request. If the names do not fit into the row,
/// adds a menu instead.
void ChoiceDetails::addReceivers(std::vector<Command>& commands, const std::string& request)
{
    constexpr int buttonPadding = 20;
    constexpr int maxWidth = 200;
    std::vector<node::Member> receivers;
    int width = 0;
    for (const auto& member : m_run.trace()->about().members) {
        if (member.takesRequests) {
            receivers.push_back(member);
            width += fontMetrics().horizontalAdvance(q(member.name)) + buttonPadding;
        }
    }
    const auto send = [this, request](NodeId to) {
        if (m_run.stepper().hasCurrentList()) {
            ActMenus::sendRequest(m_run, request, to);
        }
    };
    if (width > maxWidth) {
        commands.push_back({tr("Send to…"), {}, [this, receivers, send](QToolButton& button) {
                                auto& menu = popUpBelow(button);
                                for (const auto& member : receivers) {
                                    menu.addAction(escapeMnemonics(q(member.name)), this,
                                                   [send, to = member.id] { send(to); });
                                }
                            }});
    } else if (receivers.size() > 1) {
        for (const auto& member : receivers) {
            commands.push_back({q(member.name), tr("Sends the request to %1").arg(q(member.name)),
                                [send, to = member.id](QToolButton&) { send(to); }});
        }
    }
}

std::vector<ChoiceDetails::Command> ChoiceDetails::commandsOf(const session::ChoiceEntry& entry)
{
    const auto& state = m_run.stepper().state();
    std::vector<Command> commands{{q(verbOfChoice(entry.choice, m_run.vocabulary())),
                                   tr("Makes this the next step (Enter)"),
                                   [this](QToolButton&) { m_run.stepper().chooseSelected(); },
                                   !state.linesOf(session::StepCommand::Take).empty()}};
    if (state.list().allowed) {
        addPuzzleCommands(commands);
    } else if (entry.isSingleMessage()) {
        addMessageCommands(commands, entry.choice);
    } else if (entry.choice.kind == session::Choice::Kind::Request) {
        addReceivers(commands, entry.choice.name);
    }
    return commands;
}

QString ChoiceDetails::htmlOf(const session::PreviewSummary& preview) const
{
    constexpr qsizetype maxLength = 300;
    const auto line = [&](const std::string& text, render::ColorRole color, const QFont& font) {
        return QStringLiteral("<div style=\"margin-bottom:2px;color:%1;font-family:'%2';"
                              "font-size:%3pt;font-weight:%4\">%5</div>")
            .arg(m_theme.colorOf(color).name(), font.families().first(),
                 QString::number(font.pointSizeF()), QString::number(font.weight()),
                 q(text).left(maxLength).toHtmlEscaped());
    };
    using common::theme::FontSize;
    using render::ColorRole;
    auto html =
        line(preview.outcome, ColorRole::Text, m_theme.font(render::Typeface::Ui, FontSize::body));
    for (const auto& text : preview.violations) {
        html += line(text, ColorRole::Bad, m_theme.font(render::Typeface::UiBold, FontSize::body));
    }
    for (const auto& text : preview.details) {
        html += line(text, ColorRole::Muted, m_theme.font(render::Typeface::Ui, FontSize::small));
    }
    return html;
}

void ChoiceDetails::refresh()
{
    const auto& state = m_run.stepper().state();
    m_commands = commandsOf(state.list().entries.at(state.selected()));
    while (m_buttons.size() < m_commands.size()) {
        const auto index = m_buttons.size();
        auto* button = m_buttons.emplace_back(new QToolButton(this));
        button->setProperty("choice", index == 0 ? "main" : "other");
        button->setFocusPolicy(Qt::NoFocus); // each command has a keyboard shortcut
        connect(button, &QToolButton::clicked, this, [this, index, button] {
            // Copy the command, because running it may replace m_commands.
            const auto command = m_commands.at(index);
            command.run(*button);
        });
        m_buttonRow->insertWidget(static_cast<int>(index), button);
    }
    for (std::size_t i = 0; i < m_buttons.size(); ++i) {
        m_buttons[i]->setVisible(i < m_commands.size());
        if (i < m_commands.size()) {
            m_buttons[i]->setText(escapeMnemonics(m_commands[i].text));
            m_buttons[i]->setToolTip(plainTooltip(m_commands[i].hint));
            m_buttons[i]->setEnabled(m_commands[i].isEnabled);
        }
    }
    const auto* preview = state.previewOf(state.selected());
    m_preview->setText(preview != nullptr ? htmlOf(*preview) : QString());
    m_preview->setVisible(preview != nullptr);
}

} // namespace lightcone::panels::stepping
