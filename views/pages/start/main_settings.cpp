// The main settings, which the "New run" dialog shows before the user expands the full list.

#include "engine/describe/text.h"
#include "engine/modules/modules.h"
#include "engine/node/card.h"
#include "engine/scenario/parser/new_run_form.h"
#include "engine/scenario/parser/plan.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/pages/start/new_run_dialog.h"

#include <QFile>
#include <QFormLayout>
#include <QRegularExpression>
#include <QScreen>
#include <QToolButton>

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::pages::start {

namespace {

constexpr QLatin1String emptySettingText("\"\"");

const ProtocolSetting* findProtocolSetting(const ProtocolInfo& protocol, const QString& name)
{
    const auto found = std::ranges::find(protocol.settings, name, &ProtocolSetting::name);
    return found != protocol.settings.end() ? &*found : nullptr;
}

/// Returns the names of all settings that the field can change.
std::set<QString> settingsOfField(const MainField& field)
{
    std::set<QString> names{field.setting};
    for (const auto& option : field.options) {
        for (const auto& [name, value] : option.values) {
            names.insert(name);
        }
    }
    return names;
}

std::map<QString, QString> qValues(const scenario::parser::NewRunForm::Values& values)
{
    std::map<QString, QString> converted;
    for (const auto& [name, value] : values) {
        converted[q(name)] = q(value);
    }
    return converted;
}

QStringList qLines(const std::vector<std::string>& lines)
{
    QStringList converted;
    std::ranges::transform(lines, std::back_inserter(converted), q);
    return converted;
}

void replaceMainForm(const scenario::parser::NewRunForm& form, ProtocolInfo& protocol)
{
    protocol.mainFields.clear();
    for (const auto& field : form.fields) {
        auto& shown = protocol.mainFields.emplace_back(MainField{q(field.setting), q(field.label)});
        for (const auto& option : field.options) {
            shown.options.push_back(
                {q(option.label), qValues(option.values),
                 option.firstRequest ? std::optional(q(*option.firstRequest)) : std::nullopt,
                 qValues(option.proposes), qLines(option.afterFirstRequest)});
        }
    }
    protocol.startUp = form.startUp;
    protocol.forSingleMessages = qValues(form.forSingleMessages);
    protocol.firstRequest = q(form.firstRequest);
    protocol.onlyUnderLoad = qLines(form.onlyUnderLoad);
}

} // namespace

ProtocolInfo protocolOfCard(const node::Card& card,
                            std::string (*valuesText)(const node::ParameterCard&),
                            const QString& scenarios)
{
    constexpr std::size_t leadingParameters = 4; // a card lists the essential ones first
    ProtocolInfo made{q(card.id), q(card.title), {}, {}};
    for (const auto& parameter : card.parameters) {
        if (parameter.name == "mistake") {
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
        if (made.settings.size() < leadingParameters && made.mainFields.size() < 2
            && std::ranges::any_of(card.variables, [&](const node::VariableCard& each) {
                   return each.name == parameter.name && each.when.empty();
               })) {
            made.mainFields.push_back({setting.name});
        }
        made.settings.push_back(std::move(setting));
    }
    for (const auto& mistake : card.mistakes) {
        made.injectedBugs.push_back({q(mistake.name), q(mistake.text)});
    }
    made.firstRequest = card.requests.empty() ? QString() : q(card.requests.front().sample);
    const auto own = modules::lessonFolderOf(card.id);
    QFile file((own.empty() ? scenarios + u'/' + made.id : q(own.string())) + "/new_run.json");
    if (file.open(QIODevice::ReadOnly)) {
        if (const auto form =
                scenario::parser::readNewRunForm(file.readAll().toStdString(), card)) {
            replaceMainForm(*form, made);
        } else {
            qWarning("%s: %s", qUtf8Printable(file.fileName()), form.error().message.c_str());
        }
    }
    return made;
}

void prepareMainFields(ProtocolInfo& protocol)
{
    // The prefix lets a label have a different translation than the same word in a node's state.
    const auto translated = [id = protocol.id.toStdString()](const QString& label) {
        const auto key = QStringLiteral("choice/") + label;
        const auto text = common::run::ProtocolTranslations::text(id, key.toStdString());
        return text == key ? label : text;
    };
    for (auto& field : protocol.mainFields) {
        const auto& setting = *findProtocolSetting(protocol, field.setting);
        field.label = field.label.isEmpty()
            ? setting.meaning.section(QRegularExpression("[:,.：，。]"), 0, 0)
            : translated(field.label);
        for (auto& option : field.options) {
            option.label = translated(option.label);
        }
        for (const auto& choice : field.options.empty() ? setting.choices : QStringList()) {
            auto label = translated(choice);
            label.replace(QRegularExpression("(?<=[a-z])(?=[A-Z])"), QStringLiteral(" "));
            field.options.push_back({label.toLower(), {{setting.name, choice}}});
        }
    }
}

int NewRunDialog::rowOf(const QString& setting) const
{
    const auto& protocol = currentProtocol();
    const auto* found = findProtocolSetting(protocol, setting);
    return found != nullptr ? static_cast<int>(found - protocol.settings.data()) : -1;
}

QString NewRunDialog::valueUnder(const MainOption& option, const QString& setting) const
{
    const auto named = option.values.find(setting);
    return named != option.values.end() ? named->second
                                        : findProtocolSetting(currentProtocol(), setting)->value;
}

const MainOption* NewRunDialog::currentOption(const MainField& field) const
{
    const auto names = settingsOfField(field);
    const auto found = std::ranges::find_if(field.options, [&](const MainOption& option) {
        return std::ranges::all_of(names, [&](const QString& name) {
            return m_settings->item(rowOf(name), 1)->text().trimmed() == valueUnder(option, name);
        });
    });
    return found != field.options.end() ? &*found : nullptr;
}

QString NewRunDialog::firstRequest() const
{
    for (const auto& field : currentProtocol().mainFields) {
        if (const auto* option = currentOption(field); option != nullptr && option->firstRequest) {
            return *option->firstRequest;
        }
    }
    return currentProtocol().firstRequest;
}

QString NewRunDialog::proposalOfForm() const
{
    // An injected bug derives its settings from the protocol's defaults, so the values for single
    // messages are not applied in that case.
    const auto& protocol = currentProtocol();
    auto values = hasTraffic() || m_injectedBug->currentIndex() > 0 ? std::map<QString, QString>()
                                                                    : protocol.forSingleMessages;
    for (const auto& field : protocol.mainFields) {
        if (const auto* option = currentOption(field)) {
            values.insert(option->proposes.begin(), option->proposes.end());
        }
    }
    // The regions that the user has chosen override the proposed regions.
    if (m_regions->currentIndex() > 0) {
        values.erase(QStringLiteral("regions"));
    }
    const auto isValid = [cluster = clusterLine() + u' ' + m_added](const QString& words) {
        auto parsed = scenario::parser::parseScenario((cluster + words).toStdString());
        return parsed && preparePlan(std::move(*parsed));
    };
    QString words;
    for (const auto& [name, value] : values) {
        // Skip a proposed value that makes the cluster invalid. For example, proposed weights no
        // longer fit if the user changes the number of nodes.
        const auto more = words + u' ' + name + u'=' + value;
        words = !m_typed.contains(rowOf(name)) && isValid(more) ? more : words;
    }
    return words.trimmed();
}

/// Applies an option of a main field. Only values that differ from the defaults end up in the
/// scenario.
void NewRunDialog::chooseOption(const MainField& field, const MainOption& option)
{
    clearErrors();
    const auto names = settingsOfField(field);
    for (const auto& name : names) {
        m_typed.remove(rowOf(name));
    }
    proposeDefaults();
    for (const auto& name : names) {
        m_settings->item(rowOf(name), 1)->setText(valueUnder(option, name));
    }
}

/// Creates the main fields. The settings table stores the values, and each main field is a second
/// view of some of its rows.
void NewRunDialog::makeMainFields(const ProtocolInfo& protocol)
{
    for (auto* widget : std::exchange(m_mainFields, {})) {
        m_form->removeRow(widget);
    }
    QWidget* previous = m_protocol;
    for (const auto& field : protocol.mainFields) {
        const int row = rowOf(field.setting);
        QWidget* widget = nullptr;
        if (field.options.empty()) {
            auto* line = new QLineEdit(this);
            connect(line, &QLineEdit::textEdited, this, [this, row](const QString& value) {
                m_settings->item(row, 1)->setText(value);
            });
            if (findProtocolSetting(protocol, field.setting)->value == emptySettingText) {
                line->setPlaceholderText(m_settings->item(row, 2)->text());
            }
            widget = line;
        } else {
            auto* list = new QComboBox(this);
            list->setPlaceholderText(tr("Custom, see More settings"));
            for (const auto& option : field.options) {
                QStringList values;
                for (const auto& name : settingsOfField(field)) {
                    values << name + u'=' + valueUnder(option, name);
                }
                list->addItem(option.label);
                list->setItemData(list->count() - 1, plainTooltip(values.join(u' ')),
                                  Qt::ToolTipRole);
            }
            connect(list, &QComboBox::activated, this, [this, &field](int index) {
                chooseOption(field, field.options.at(static_cast<std::size_t>(index)));
            });
            widget = list;
        }
        widget->setObjectName(QStringLiteral("main.") + field.setting);
        if (settingsOfField(field).size() == 1) {
            widget->setToolTip(m_settings->item(row, 2)->toolTip());
        }
        m_mainFields.push_back(widget);
        m_form->insertRow(static_cast<int>(m_mainFields.size()), escapeMnemonics(field.label),
                          widget);
        setTabOrder(std::exchange(previous, widget), widget);
    }
}

void NewRunDialog::refreshMainFields()
{
    // Track the edited settings that are hidden while the list is collapsed. Settings are
    // remembered between runs, so a hidden setting could otherwise change the run unnoticed.
    auto folded = m_typed;
    for (std::size_t i = 0; i < m_mainFields.size(); ++i) {
        const auto& field = currentProtocol().mainFields[i];
        const auto* option = currentOption(field);
        if (auto* list = qobject_cast<QComboBox*>(m_mainFields[i])) {
            list->setCurrentIndex(
                option != nullptr ? static_cast<int>(option - field.options.data()) : -1);
        } else {
            auto* line = static_cast<QLineEdit*>(m_mainFields[i]);
            if (const auto value = m_settings->item(rowOf(field.setting), 1)->text();
                line->text() != value) {
                line->setText(value == emptySettingText ? QString() : value);
            }
        }
        if (option != nullptr || field.options.empty()) {
            for (const auto& name : settingsOfField(field)) {
                folded.remove(rowOf(name));
            }
        }
    }
    auto changed = folded.size() + (m_seed->value() != 1 ? 1 : 0);
    for (const auto* field : {m_latency, m_timeout, m_clientDeadline}) {
        changed += field->text().isEmpty() ? 0 : 1;
    }
    m_unfold->setText(!m_folded->isHidden() ? tr("▾ Fewer settings")
                          : changed > 0     ? tr("▸ More settings (%1 changed)").arg(changed)
                                            : tr("▸ More settings"));
}

void NewRunDialog::showAllSettings(bool all)
{
    constexpr QSize unfoldedSize(1240, 620);
    constexpr int foldedWidth = 720;
    const auto room = screen()->availableGeometry();
    m_folded->setVisible(all);
    refreshMainFields();
    layout()->activate();
    resize(all ? unfoldedSize.boundedTo(room.size())
               : QSize(foldedWidth, minimumSizeHint().height()));
    // Keep the dialog's buttons on the screen.
    if (isVisible()) {
        const auto frame = frameGeometry().size();
        move(std::max(room.left(), std::min(x(), room.right() - frame.width())),
             std::max(room.top(), std::min(y(), room.bottom() - frame.height())));
    }
}

} // namespace lightcone::pages::start
