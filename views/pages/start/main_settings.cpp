// The few settings that "New run" shows before the others are unfolded.

#include "engine/describe/text.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/pages/start/new_run_dialog.h"

#include <QFormLayout>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>

namespace lightcone::pages::start {

ProtocolInfo protocolOfCard(const node::Card& card,
                            std::string (*valuesText)(const node::ParameterCard&))
{
    constexpr std::size_t leadingParameters = 4; // a card lists the essential ones first
    ProtocolInfo made{q(card.id), q(card.title), {}, {}};
    for (const auto& parameter : card.parameters) {
        if (parameter.name == "mistake" || parameter.forOldSteps) {
            continue;
        }
        ProtocolSetting setting{q(parameter.name), q(parameter.text),
                                q(describe::toText(parameter.byDefault)), q(valuesText(parameter))};
        const auto& shape = *parameter.byDefault.shape();
        if (shape.kind == describe::ShapeKind::Bool) {
            setting.choices << QStringLiteral("true") << QStringLiteral("false");
        }
        for (const auto& each : shape.enumerators) {
            setting.choices << q(each.name);
        }
        setting.isMain = made.settings.size() < leadingParameters
            && std::ranges::count(made.settings, true, &ProtocolSetting::isMain) < 2
            && std::ranges::any_of(card.variables, [&](const node::VariableCard& each) {
                             return each.name == parameter.name && each.when.empty();
                         });
        made.settings.push_back(std::move(setting));
    }
    for (const auto& mistake : card.mistakes) {
        made.injectedBugs.push_back({q(mistake.name), q(mistake.text)});
    }
    return made;
}

/// The table holds the values. These fields are a second view of some of its rows.
void NewRunDialog::makeMainFields(const ProtocolInfo& protocol)
{
    for (const auto& [row, field] : std::exchange(m_mainFields, {})) {
        m_form->removeRow(field);
    }
    QWidget* previous = m_protocol;
    for (int row = 0; row < m_settings->rowCount(); ++row) {
        const auto& setting = protocol.settings[static_cast<std::size_t>(row)];
        if (!setting.isMain) {
            continue;
        }
        const auto set = [this, row](const QString& value) {
            m_settings->item(row, 1)->setText(value);
        };
        QWidget* field = nullptr;
        if (setting.choices.isEmpty()) {
            auto* line = new QLineEdit(this);
            connect(line, &QLineEdit::textEdited, this, set);
            field = line;
        } else {
            auto* list = new QComboBox(this);
            for (const auto& choice : setting.choices) {
                // The prefix keeps a value apart from the same word in a node's state.
                auto label = common::run::ProtocolTranslations::text(
                                 protocol.id.toStdString(), "choice/" + choice.toStdString())
                                 .section(u'/', -1);
                label.replace(QRegularExpression("(?<=[a-z])(?=[A-Z])"), QStringLiteral(" "));
                list->addItem(label.toLower(), choice);
            }
            connect(list, &QComboBox::activated, this,
                    [list, set] { set(list->currentData().toString()); });
            field = list;
        }
        field->setObjectName(QStringLiteral("main.") + setting.name);
        field->setToolTip(m_settings->item(row, 2)->toolTip());
        m_mainFields[row] = field;
        const auto firstClause = setting.meaning.section(QRegularExpression("[:,.：，。]"), 0, 0);
        m_form->insertRow(static_cast<int>(m_mainFields.size()), escapeMnemonics(firstClause),
                          field);
        setTabOrder(std::exchange(previous, field), field);
    }
}

void NewRunDialog::refreshMainFields()
{
    // Settings are remembered, so a folded one must not change the run unnoticed.
    auto changed = m_typed.size() + (m_seed->value() != 1 ? 1 : 0);
    for (const auto* field : {m_latency, m_timeout, m_clientDeadline}) {
        changed += field->text().isEmpty() ? 0 : 1;
    }
    for (const auto& [row, field] : m_mainFields) {
        changed -= m_typed.contains(row) ? 1 : 0;
        const auto value = m_settings->item(row, 1)->text();
        if (auto* list = qobject_cast<QComboBox*>(field)) {
            list->setCurrentIndex(list->findData(value));
        } else if (auto* line = static_cast<QLineEdit*>(field); line->text() != value) {
            line->setText(value);
        }
    }
    m_unfold->setText(!m_folded->isHidden() ? tr("▾ Fewer settings")
                          : changed > 0     ? tr("▸ More settings (%1 changed)").arg(changed)
                                            : tr("▸ More settings"));
}

void NewRunDialog::showAllSettings(bool all)
{
    constexpr int unfoldedHeight = 720;
    m_folded->setVisible(all);
    refreshMainFields();
    layout()->activate();
    resize(width(), all ? unfoldedHeight : minimumSizeHint().height());
}

} // namespace lightcone::pages::start
