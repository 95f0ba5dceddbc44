#include "views/panels/stepping/choice_details.h"

#include "views/common/run/stepping/act_menus.h"
#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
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
    rows->setContentsMargins(0, 0, 0, Space::tight);
    rows->setSpacing(Space::tight + 2);
    rows->addLayout(m_buttonRow);
    rows->addWidget(m_preview);
}

void ChoiceDetails::actOnMessage(faults::actions::Verb verb, const std::string& arguments)
{
    auto& stepper = m_run.stepper();
    if (stepper.selected() >= stepper.entries().size()) {
        return;
    }
    if (const auto& entry = stepper.entries()[stepper.selected()]; entry.isSingleMessage()) {
        stepper.act({lineOf(verb, "#" + std::to_string(entry.choice.message.value) + arguments)});
    }
}

QString ChoiceDetails::verbOf(const common::run::ChoiceEntry& entry)
{
    using Kind = session::Choice::Kind;
    switch (entry.choice.kind) {
    case Kind::Message:
        return entry.choice.isLost() ? tr("Lose") : tr("Deliver");
    case Kind::Boot:
        return tr("Start");
    case Kind::Sync:
        return tr("Finish");
    case Kind::Request:
    case Kind::Arrival:
        return tr("Send");
    default:
        return tr("Fire");
    }
}

void ChoiceDetails::addMessageCommands(std::vector<Command>& commands,
                                       const session::Choice& choice)
{
    using faults::actions::Verb;
    const auto applying = [this](Verb verb) {
        return [this, verb](QToolButton&) { actOnMessage(verb); };
    };
    commands.push_back({tr("Drop"), tr("Loses the message (D)"), applying(Verb::DropMessage)});
    commands.push_back(
        {tr("Duplicate"), tr("Adds a copy of the message (U)"), applying(Verb::DuplicateMessage)});
    commands.push_back({tr("Delay"), tr("Makes the message due later (L: by 100 ms)"),
                        [this, message = choice.message](QToolButton& button) {
                            if (m_run.stepper().hasCurrentList()) {
                                ActMenus::addDelayCommands(popUpBelow(button), m_run, message);
                            }
                        }});
    commands.push_back(
        {tr("Hold"),
         tr("Keeps the message in flight until you deliver it, also during playback (H)"),
         applying(Verb::HoldMessage),
         m_run.abilities().simulate && choice.blocker != session::Choice::Blocker::Held});
}

/// Each receiver has a button if their names fit into the row. Otherwise a menu lists them.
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

std::vector<ChoiceDetails::Command> ChoiceDetails::commandsOf(const common::run::ChoiceEntry& entry)
{
    std::vector<Command> commands{{verbOf(entry), tr("Makes this the next step (Enter)"),
                                   [this](QToolButton&) { m_run.stepper().chooseSelected(); },
                                   entry.isPossible()}};
    if (entry.isSingleMessage()) {
        addMessageCommands(commands, entry.choice);
    } else if (entry.choice.kind == session::Choice::Kind::Request) {
        addReceivers(commands, entry.choice.name);
    }
    return commands;
}

QString ChoiceDetails::htmlOf(const common::run::PreviewSummary& preview) const
{
    constexpr qsizetype maxLines = 3;
    constexpr qsizetype maxLength = 90;
    const auto line = [this](const QString& text, render::ColorRole color, const QFont& font) {
        return QStringLiteral("<div style=\"margin-bottom:2px;color:%1;font-family:'%2';"
                              "font-size:%3pt;font-weight:%4\">%5</div>")
            .arg(m_theme.colorOf(color).name(), font.families().first(),
                 QString::number(font.pointSizeF()), QString::number(font.weight()),
                 text.toHtmlEscaped());
    };
    using common::theme::FontSize;
    using render::ColorRole;
    const auto small = m_theme.font(render::Typeface::Ui, FontSize::small);
    const auto list = [&](const QString& pattern, const QStringList& items) {
        QStringList shown;
        for (const auto& item : items.first(std::min(items.size(), maxLines))) {
            shown << (item.size() > maxLength ? item.left(maxLength) + u'…' : item);
        }
        if (items.size() > maxLines) {
            shown << tr("and %n more", nullptr, static_cast<int>(items.size() - maxLines));
        }
        return items.isEmpty()
            ? QString()
            : line(pattern.arg(shown.join(QStringLiteral("; "))), ColorRole::Muted, small);
    };
    auto html = line(tr("Then: %1").arg(preview.headline.title), ColorRole::Text,
                     m_theme.font(render::Typeface::Ui, FontSize::body));
    for (const auto& name : preview.violations) {
        html += line(tr("This would violate “%1”.").arg(name), ColorRole::Bad,
                     m_theme.font(render::Typeface::UiBold, FontSize::body));
    }
    if (preview.furtherSteps > 0) {
        html += line(tr("%n further steps follow.", nullptr, preview.furtherSteps),
                     ColorRole::Muted, small);
    } else if (!preview.reason.isEmpty()) {
        html += line(preview.reason.left(2 * maxLength), ColorRole::Muted, small);
    }
    return html + (preview.furtherSteps > 0 ? QString() : list(tr("Changes: %1"), preview.changes))
        + list(tr("Sends: %1"), preview.sends);
}

void ChoiceDetails::refresh()
{
    const auto& stepper = m_run.stepper();
    m_commands = commandsOf(stepper.entries().at(stepper.selected()));
    while (m_buttons.size() < m_commands.size()) {
        const auto index = m_buttons.size();
        auto* button = m_buttons.emplace_back(new QToolButton(this));
        button->setProperty("choice", index == 0 ? "main" : "other");
        button->setFocusPolicy(Qt::NoFocus); // each has a key
        connect(button, &QToolButton::clicked, this, [this, index, button] {
            const auto command = m_commands.at(index); // running it may replace the commands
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
    const auto* preview = stepper.previewOf(stepper.selected());
    m_preview->setText(preview != nullptr ? htmlOf(*preview) : QString());
    m_preview->setVisible(preview != nullptr);
}

} // namespace lightcone::panels::stepping
