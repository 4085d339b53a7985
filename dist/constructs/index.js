"use strict";var __create=Object.create;var __defProp=Object.defineProperty;var __getOwnPropDesc=Object.getOwnPropertyDescriptor;var __getOwnPropNames=Object.getOwnPropertyNames;var __getProtoOf=Object.getPrototypeOf,__hasOwnProp=Object.prototype.hasOwnProperty;var __commonJS=(cb,mod)=>function(){try{return mod||(0,cb[__getOwnPropNames(cb)[0]])((mod={exports:{}}).exports,mod),mod.exports}catch(e){throw mod=0,e}};var __export=(target,all2)=>{for(var name7 in all2)__defProp(target,name7,{get:all2[name7],enumerable:!0})},__copyProps=(to,from,except,desc)=>{if(from&&typeof from=="object"||typeof from=="function")for(let key2 of __getOwnPropNames(from))!__hasOwnProp.call(to,key2)&&key2!==except&&__defProp(to,key2,{get:()=>from[key2],enumerable:!(desc=__getOwnPropDesc(from,key2))||desc.enumerable});return to};var __toESM=(mod,isNodeMode,target)=>(target=mod!=null?__create(__getProtoOf(mod)):{},__copyProps(isNodeMode||!mod||!mod.__esModule?__defProp(target,"default",{value:mod,enumerable:!0}):target,mod)),__toCommonJS=mod=>__copyProps(__defProp({},"__esModule",{value:!0}),mod);var require_identity=__commonJS({"node_modules/yaml/dist/nodes/identity.js"(exports2){"use strict";var ALIAS=Symbol.for("yaml.alias"),DOC=Symbol.for("yaml.document"),MAP=Symbol.for("yaml.map"),PAIR=Symbol.for("yaml.pair"),SCALAR=Symbol.for("yaml.scalar"),SEQ=Symbol.for("yaml.seq"),NODE_TYPE=Symbol.for("yaml.node.type"),isAlias6=node3=>!!node3&&typeof node3=="object"&&node3[NODE_TYPE]===ALIAS,isDocument=node3=>!!node3&&typeof node3=="object"&&node3[NODE_TYPE]===DOC,isMap7=node3=>!!node3&&typeof node3=="object"&&node3[NODE_TYPE]===MAP,isPair=node3=>!!node3&&typeof node3=="object"&&node3[NODE_TYPE]===PAIR,isScalar7=node3=>!!node3&&typeof node3=="object"&&node3[NODE_TYPE]===SCALAR,isSeq6=node3=>!!node3&&typeof node3=="object"&&node3[NODE_TYPE]===SEQ;function isCollection(node3){if(node3&&typeof node3=="object")switch(node3[NODE_TYPE]){case MAP:case SEQ:return!0}return!1}function isNode3(node3){if(node3&&typeof node3=="object")switch(node3[NODE_TYPE]){case ALIAS:case MAP:case SCALAR:case SEQ:return!0}return!1}var hasAnchor=node3=>(isScalar7(node3)||isCollection(node3))&&!!node3.anchor;exports2.ALIAS=ALIAS;exports2.DOC=DOC;exports2.MAP=MAP;exports2.NODE_TYPE=NODE_TYPE;exports2.PAIR=PAIR;exports2.SCALAR=SCALAR;exports2.SEQ=SEQ;exports2.hasAnchor=hasAnchor;exports2.isAlias=isAlias6;exports2.isCollection=isCollection;exports2.isDocument=isDocument;exports2.isMap=isMap7;exports2.isNode=isNode3;exports2.isPair=isPair;exports2.isScalar=isScalar7;exports2.isSeq=isSeq6}});var require_visit=__commonJS({"node_modules/yaml/dist/visit.js"(exports2){"use strict";var identity=require_identity(),BREAK=Symbol("break visit"),SKIP=Symbol("skip children"),REMOVE=Symbol("remove node");function visit2(node3,visitor){let visitor_=initVisitor(visitor);identity.isDocument(node3)?visit_(null,node3.contents,visitor_,Object.freeze([node3]))===REMOVE&&(node3.contents=null):visit_(null,node3,visitor_,Object.freeze([]))}visit2.BREAK=BREAK;visit2.SKIP=SKIP;visit2.REMOVE=REMOVE;function visit_(key2,node3,visitor,path){let ctrl=callVisitor(key2,node3,visitor,path);if(identity.isNode(ctrl)||identity.isPair(ctrl))return replaceNode(key2,path,ctrl),visit_(key2,ctrl,visitor,path);if(typeof ctrl!="symbol"){if(identity.isCollection(node3)){path=Object.freeze(path.concat(node3));for(let i=0;i<node3.items.length;++i){let ci=visit_(i,node3.items[i],visitor,path);if(typeof ci=="number")i=ci-1;else{if(ci===BREAK)return BREAK;ci===REMOVE&&(node3.items.splice(i,1),i-=1)}}}else if(identity.isPair(node3)){path=Object.freeze(path.concat(node3));let ck=visit_("key",node3.key,visitor,path);if(ck===BREAK)return BREAK;ck===REMOVE&&(node3.key=null);let cv=visit_("value",node3.value,visitor,path);if(cv===BREAK)return BREAK;cv===REMOVE&&(node3.value=null)}}return ctrl}async function visitAsync(node3,visitor){let visitor_=initVisitor(visitor);identity.isDocument(node3)?await visitAsync_(null,node3.contents,visitor_,Object.freeze([node3]))===REMOVE&&(node3.contents=null):await visitAsync_(null,node3,visitor_,Object.freeze([]))}visitAsync.BREAK=BREAK;visitAsync.SKIP=SKIP;visitAsync.REMOVE=REMOVE;async function visitAsync_(key2,node3,visitor,path){let ctrl=await callVisitor(key2,node3,visitor,path);if(identity.isNode(ctrl)||identity.isPair(ctrl))return replaceNode(key2,path,ctrl),visitAsync_(key2,ctrl,visitor,path);if(typeof ctrl!="symbol"){if(identity.isCollection(node3)){path=Object.freeze(path.concat(node3));for(let i=0;i<node3.items.length;++i){let ci=await visitAsync_(i,node3.items[i],visitor,path);if(typeof ci=="number")i=ci-1;else{if(ci===BREAK)return BREAK;ci===REMOVE&&(node3.items.splice(i,1),i-=1)}}}else if(identity.isPair(node3)){path=Object.freeze(path.concat(node3));let ck=await visitAsync_("key",node3.key,visitor,path);if(ck===BREAK)return BREAK;ck===REMOVE&&(node3.key=null);let cv=await visitAsync_("value",node3.value,visitor,path);if(cv===BREAK)return BREAK;cv===REMOVE&&(node3.value=null)}}return ctrl}function initVisitor(visitor){return typeof visitor=="object"&&(visitor.Collection||visitor.Node||visitor.Value)?Object.assign({Alias:visitor.Node,Map:visitor.Node,Scalar:visitor.Node,Seq:visitor.Node},visitor.Value&&{Map:visitor.Value,Scalar:visitor.Value,Seq:visitor.Value},visitor.Collection&&{Map:visitor.Collection,Seq:visitor.Collection},visitor):visitor}function callVisitor(key2,node3,visitor,path){if(typeof visitor=="function")return visitor(key2,node3,path);if(identity.isMap(node3))return visitor.Map?.(key2,node3,path);if(identity.isSeq(node3))return visitor.Seq?.(key2,node3,path);if(identity.isPair(node3))return visitor.Pair?.(key2,node3,path);if(identity.isScalar(node3))return visitor.Scalar?.(key2,node3,path);if(identity.isAlias(node3))return visitor.Alias?.(key2,node3,path)}function replaceNode(key2,path,node3){let parent=path[path.length-1];if(identity.isCollection(parent))parent.items[key2]=node3;else if(identity.isPair(parent))key2==="key"?parent.key=node3:parent.value=node3;else if(identity.isDocument(parent))parent.contents=node3;else{let pt=identity.isAlias(parent)?"alias":"scalar";throw new Error(`Cannot replace node with ${pt} parent`)}}exports2.visit=visit2;exports2.visitAsync=visitAsync}});var require_directives=__commonJS({"node_modules/yaml/dist/doc/directives.js"(exports2){"use strict";var identity=require_identity(),visit2=require_visit(),escapeChars={"!":"%21",",":"%2C","[":"%5B","]":"%5D","{":"%7B","}":"%7D"},escapeTagName=tn=>tn.replace(/[!,[\]{}]/g,ch=>escapeChars[ch]),Directives=class _Directives{constructor(yaml,tags){this.docStart=null,this.docEnd=!1,this.yaml=Object.assign({},_Directives.defaultYaml,yaml),this.tags=Object.assign({},_Directives.defaultTags,tags)}clone(){let copy=new _Directives(this.yaml,this.tags);return copy.docStart=this.docStart,copy}atDocument(){let res=new _Directives(this.yaml,this.tags);switch(this.yaml.version){case"1.1":this.atNextDocument=!0;break;case"1.2":this.atNextDocument=!1,this.yaml={explicit:_Directives.defaultYaml.explicit,version:"1.2"},this.tags=Object.assign({},_Directives.defaultTags);break}return res}add(line2,onError){this.atNextDocument&&(this.yaml={explicit:_Directives.defaultYaml.explicit,version:"1.1"},this.tags=Object.assign({},_Directives.defaultTags),this.atNextDocument=!1);let parts2=line2.trim().split(/[ \t]+/),name7=parts2.shift();switch(name7){case"%TAG":{if(parts2.length!==2&&(onError(0,"%TAG directive should contain exactly two parts"),parts2.length<2))return!1;let[handle,prefix]=parts2;return this.tags[handle]=prefix,!0}case"%YAML":{if(this.yaml.explicit=!0,parts2.length!==1)return onError(0,"%YAML directive should contain exactly one part"),!1;let[version2]=parts2;if(version2==="1.1"||version2==="1.2")return this.yaml.version=version2,!0;{let isValid=/^\d+\.\d+$/.test(version2);return onError(6,`Unsupported YAML version ${version2}`,isValid),!1}}default:return onError(0,`Unknown directive ${name7}`,!0),!1}}tagName(source,onError){if(source==="!")return"!";if(source[0]!=="!")return onError(`Not a valid tag: ${source}`),null;if(source[1]==="<"){let verbatim=source.slice(2,-1);return verbatim==="!"||verbatim==="!!"?(onError(`Verbatim tags aren't resolved, so ${source} is invalid.`),null):(source[source.length-1]!==">"&&onError("Verbatim tags must end with a >"),verbatim)}let[,handle,suffix]=source.match(/^(.*!)([^!]*)$/s);suffix||onError(`The ${source} tag has no suffix`);let prefix=this.tags[handle];if(prefix)try{return prefix+decodeURIComponent(suffix)}catch(error2){return onError(String(error2)),null}return handle==="!"?source:(onError(`Could not resolve tag: ${source}`),null)}tagString(tag){for(let[handle,prefix]of Object.entries(this.tags))if(tag.startsWith(prefix))return handle+escapeTagName(tag.substring(prefix.length));return tag[0]==="!"?tag:`!<${tag}>`}toString(doc){let lines=this.yaml.explicit?[`%YAML ${this.yaml.version||"1.2"}`]:[],tagEntries=Object.entries(this.tags),tagNames;if(doc&&tagEntries.length>0&&identity.isNode(doc.contents)){let tags={};visit2.visit(doc.contents,(_key,node3)=>{identity.isNode(node3)&&node3.tag&&(tags[node3.tag]=!0)}),tagNames=Object.keys(tags)}else tagNames=[];for(let[handle,prefix]of tagEntries)handle==="!!"&&prefix==="tag:yaml.org,2002:"||(!doc||tagNames.some(tn=>tn.startsWith(prefix)))&&lines.push(`%TAG ${handle} ${prefix}`);return lines.join(`
`)}};Directives.defaultYaml={explicit:!1,version:"1.2"};Directives.defaultTags={"!!":"tag:yaml.org,2002:"};exports2.Directives=Directives}});var require_anchors=__commonJS({"node_modules/yaml/dist/doc/anchors.js"(exports2){"use strict";var identity=require_identity(),visit2=require_visit();function anchorIsValid(anchor2){if(/[\x00-\x19\s,[\]{}]/.test(anchor2)){let msg=`Anchor must not contain whitespace or control characters: ${JSON.stringify(anchor2)}`;throw new Error(msg)}return!0}function anchorNames(root){let anchors=new Set;return visit2.visit(root,{Value(_key,node3){node3.anchor&&anchors.add(node3.anchor)}}),anchors}function findNewAnchor(prefix,exclude){for(let i=1;;++i){let name7=`${prefix}${i}`;if(!exclude.has(name7))return name7}}function createNodeAnchors(doc,prefix){let aliasObjects=[],sourceObjects=new Map,prevAnchors=null;return{onAnchor:source=>{aliasObjects.push(source),prevAnchors??(prevAnchors=anchorNames(doc));let anchor2=findNewAnchor(prefix,prevAnchors);return prevAnchors.add(anchor2),anchor2},setAnchors:()=>{for(let source of aliasObjects){let ref=sourceObjects.get(source);if(typeof ref=="object"&&ref.anchor&&(identity.isScalar(ref.node)||identity.isCollection(ref.node)))ref.node.anchor=ref.anchor;else{let error2=new Error("Failed to resolve repeated object (this should not happen)");throw error2.source=source,error2}}},sourceObjects}}exports2.anchorIsValid=anchorIsValid;exports2.anchorNames=anchorNames;exports2.createNodeAnchors=createNodeAnchors;exports2.findNewAnchor=findNewAnchor}});var require_applyReviver=__commonJS({"node_modules/yaml/dist/doc/applyReviver.js"(exports2){"use strict";function applyReviver(reviver,obj,key2,val){if(val&&typeof val=="object")if(Array.isArray(val))for(let i=0,len=val.length;i<len;++i){let v0=val[i],v1=applyReviver(reviver,val,String(i),v0);v1===void 0?delete val[i]:v1!==v0&&(val[i]=v1)}else if(val instanceof Map)for(let k of Array.from(val.keys())){let v0=val.get(k),v1=applyReviver(reviver,val,k,v0);v1===void 0?val.delete(k):v1!==v0&&val.set(k,v1)}else if(val instanceof Set)for(let v0 of Array.from(val)){let v1=applyReviver(reviver,val,v0,v0);v1===void 0?val.delete(v0):v1!==v0&&(val.delete(v0),val.add(v1))}else for(let[k,v0]of Object.entries(val)){let v1=applyReviver(reviver,val,k,v0);v1===void 0?delete val[k]:v1!==v0&&(val[k]=v1)}return reviver.call(obj,key2,val)}exports2.applyReviver=applyReviver}});var require_toJS=__commonJS({"node_modules/yaml/dist/nodes/toJS.js"(exports2){"use strict";var identity=require_identity();function toJS(value,arg,ctx){if(Array.isArray(value))return value.map((v,i)=>toJS(v,String(i),ctx));if(value&&typeof value.toJSON=="function"){if(!ctx||!identity.hasAnchor(value))return value.toJSON(arg,ctx);let data={aliasCount:0,count:1,res:void 0};ctx.anchors.set(value,data),ctx.onCreate=res2=>{data.res=res2,delete ctx.onCreate};let res=value.toJSON(arg,ctx);return ctx.onCreate&&ctx.onCreate(res),res}return typeof value=="bigint"&&!ctx?.keep?Number(value):value}exports2.toJS=toJS}});var require_Node=__commonJS({"node_modules/yaml/dist/nodes/Node.js"(exports2){"use strict";var applyReviver=require_applyReviver(),identity=require_identity(),toJS=require_toJS(),NodeBase=class{constructor(type){Object.defineProperty(this,identity.NODE_TYPE,{value:type})}clone(){let copy=Object.create(Object.getPrototypeOf(this),Object.getOwnPropertyDescriptors(this));return this.range&&(copy.range=this.range.slice()),copy}toJS(doc,{mapAsMap,maxAliasCount,onAnchor,reviver}={}){if(!identity.isDocument(doc))throw new TypeError("A document argument is required");let ctx={anchors:new Map,doc,keep:!0,mapAsMap:mapAsMap===!0,mapKeyWarned:!1,maxAliasCount:typeof maxAliasCount=="number"?maxAliasCount:100},res=toJS.toJS(this,"",ctx);if(typeof onAnchor=="function")for(let{count,res:res2}of ctx.anchors.values())onAnchor(res2,count);return typeof reviver=="function"?applyReviver.applyReviver(reviver,{"":res},"",res):res}};exports2.NodeBase=NodeBase}});var require_Alias=__commonJS({"node_modules/yaml/dist/nodes/Alias.js"(exports2){"use strict";var anchors=require_anchors(),visit2=require_visit(),identity=require_identity(),Node=require_Node(),toJS=require_toJS(),Alias=class extends Node.NodeBase{constructor(source){super(identity.ALIAS),this.source=source,Object.defineProperty(this,"tag",{set(){throw new Error("Alias nodes cannot have tags")}})}resolve(doc,ctx){if(ctx?.maxAliasCount===0)throw new ReferenceError("Alias resolution is disabled");let nodes2;ctx?.aliasResolveCache?nodes2=ctx.aliasResolveCache:(nodes2=[],visit2.visit(doc,{Node:(_key,node3)=>{(identity.isAlias(node3)||identity.hasAnchor(node3))&&nodes2.push(node3)}}),ctx&&(ctx.aliasResolveCache=nodes2));let found2;for(let node3 of nodes2){if(node3===this)break;node3.anchor===this.source&&(found2=node3)}if(found2&&ctx){let{anchors:anchors2,doc:doc2,maxAliasCount}=ctx,data=anchors2.get(found2);if(data||(toJS.toJS(found2,null,ctx),data=anchors2.get(found2)),data?.res===void 0){let msg="This should not happen: Alias anchor was not resolved?";throw new ReferenceError(msg)}if(maxAliasCount>=0&&(data.count+=1,data.aliasCount===0&&(data.aliasCount=getAliasCount(doc2,found2,anchors2)),data.count*data.aliasCount>maxAliasCount)){let msg="Excessive alias count indicates a resource exhaustion attack";throw new ReferenceError(msg)}}return found2}toJSON(_arg,ctx){if(!ctx)return{source:this.source};let source=this.resolve(ctx.doc,ctx);if(!source){let msg=`Unresolved alias (the anchor must be set before the alias): ${this.source}`;throw new ReferenceError(msg)}return ctx.anchors.get(source).res}toString(ctx,_onComment,_onChompKeep){let src=`*${this.source}`;if(ctx){if(anchors.anchorIsValid(this.source),ctx.options.verifyAliasOrder&&!ctx.anchors.has(this.source)){let msg=`Unresolved alias (the anchor must be set before the alias): ${this.source}`;throw new Error(msg)}if(ctx.implicitKey)return`${src} `}return src}};function getAliasCount(doc,node3,anchors2){if(identity.isAlias(node3)){let source=node3.resolve(doc),anchor2=anchors2&&source&&anchors2.get(source);return anchor2?anchor2.count*anchor2.aliasCount:0}else if(identity.isCollection(node3)){let count=0;for(let item of node3.items){let c=getAliasCount(doc,item,anchors2);c>count&&(count=c)}return count}else if(identity.isPair(node3)){let kc=getAliasCount(doc,node3.key,anchors2),vc=getAliasCount(doc,node3.value,anchors2);return Math.max(kc,vc)}return 1}exports2.Alias=Alias}});var require_Scalar=__commonJS({"node_modules/yaml/dist/nodes/Scalar.js"(exports2){"use strict";var identity=require_identity(),Node=require_Node(),toJS=require_toJS(),isScalarValue=value=>!value||typeof value!="function"&&typeof value!="object",Scalar=class extends Node.NodeBase{constructor(value){super(identity.SCALAR),this.value=value}toJSON(arg,ctx){return ctx?.keep?this.value:toJS.toJS(this.value,arg,ctx)}toString(){return String(this.value)}};Scalar.BLOCK_FOLDED="BLOCK_FOLDED";Scalar.BLOCK_LITERAL="BLOCK_LITERAL";Scalar.PLAIN="PLAIN";Scalar.QUOTE_DOUBLE="QUOTE_DOUBLE";Scalar.QUOTE_SINGLE="QUOTE_SINGLE";exports2.Scalar=Scalar;exports2.isScalarValue=isScalarValue}});var require_createNode=__commonJS({"node_modules/yaml/dist/doc/createNode.js"(exports2){"use strict";var Alias=require_Alias(),identity=require_identity(),Scalar=require_Scalar(),defaultTagPrefix="tag:yaml.org,2002:";function findTagObject(value,tagName,tags){if(tagName){let match=tags.filter(t=>t.tag===tagName),tagObj=match.find(t=>!t.format)??match[0];if(!tagObj)throw new Error(`Tag ${tagName} not found`);return tagObj}return tags.find(t=>t.identify?.(value)&&!t.format)}function createNode(value,tagName,ctx){if(identity.isDocument(value)&&(value=value.contents),identity.isNode(value))return value;if(identity.isPair(value)){let map=ctx.schema[identity.MAP].createNode?.(ctx.schema,null,ctx);return map.items.push(value),map}(value instanceof String||value instanceof Number||value instanceof Boolean||typeof BigInt<"u"&&value instanceof BigInt)&&(value=value.valueOf());let{aliasDuplicateObjects,onAnchor,onTagObj,schema:schema17,sourceObjects}=ctx,ref;if(aliasDuplicateObjects&&value&&typeof value=="object"){if(ref=sourceObjects.get(value),ref)return ref.anchor??(ref.anchor=onAnchor(value)),new Alias.Alias(ref.anchor);ref={anchor:null,node:null},sourceObjects.set(value,ref)}tagName?.startsWith("!!")&&(tagName=defaultTagPrefix+tagName.slice(2));let tagObj=findTagObject(value,tagName,schema17.tags);if(!tagObj){if(value&&typeof value.toJSON=="function"&&(value=value.toJSON()),!value||typeof value!="object"){let node4=new Scalar.Scalar(value);return ref&&(ref.node=node4),node4}tagObj=value instanceof Map?schema17[identity.MAP]:Symbol.iterator in Object(value)?schema17[identity.SEQ]:schema17[identity.MAP]}onTagObj&&(onTagObj(tagObj),delete ctx.onTagObj);let node3=tagObj?.createNode?tagObj.createNode(ctx.schema,value,ctx):typeof tagObj?.nodeClass?.from=="function"?tagObj.nodeClass.from(ctx.schema,value,ctx):new Scalar.Scalar(value);return tagName?node3.tag=tagName:tagObj.default||(node3.tag=tagObj.tag),ref&&(ref.node=node3),node3}exports2.createNode=createNode}});var require_Collection=__commonJS({"node_modules/yaml/dist/nodes/Collection.js"(exports2){"use strict";var createNode=require_createNode(),identity=require_identity(),Node=require_Node();function collectionFromPath(schema17,path,value){let v=value;for(let i=path.length-1;i>=0;--i){let k=path[i];if(typeof k=="number"&&Number.isInteger(k)&&k>=0){let a=[];a[k]=v,v=a}else v=new Map([[k,v]])}return createNode.createNode(v,void 0,{aliasDuplicateObjects:!1,keepUndefined:!1,onAnchor:()=>{throw new Error("This should not happen, please report a bug.")},schema:schema17,sourceObjects:new Map})}var isEmptyPath=path=>path==null||typeof path=="object"&&!!path[Symbol.iterator]().next().done,Collection=class extends Node.NodeBase{constructor(type,schema17){super(type),Object.defineProperty(this,"schema",{value:schema17,configurable:!0,enumerable:!1,writable:!0})}clone(schema17){let copy=Object.create(Object.getPrototypeOf(this),Object.getOwnPropertyDescriptors(this));return schema17&&(copy.schema=schema17),copy.items=copy.items.map(it=>identity.isNode(it)||identity.isPair(it)?it.clone(schema17):it),this.range&&(copy.range=this.range.slice()),copy}addIn(path,value){if(isEmptyPath(path))this.add(value);else{let[key2,...rest]=path,node3=this.get(key2,!0);if(identity.isCollection(node3))node3.addIn(rest,value);else if(node3===void 0&&this.schema)this.set(key2,collectionFromPath(this.schema,rest,value));else throw new Error(`Expected YAML collection at ${key2}. Remaining path: ${rest}`)}}deleteIn(path){let[key2,...rest]=path;if(rest.length===0)return this.delete(key2);let node3=this.get(key2,!0);if(identity.isCollection(node3))return node3.deleteIn(rest);throw new Error(`Expected YAML collection at ${key2}. Remaining path: ${rest}`)}getIn(path,keepScalar){let[key2,...rest]=path,node3=this.get(key2,!0);return rest.length===0?!keepScalar&&identity.isScalar(node3)?node3.value:node3:identity.isCollection(node3)?node3.getIn(rest,keepScalar):void 0}hasAllNullValues(allowScalar){return this.items.every(node3=>{if(!identity.isPair(node3))return!1;let n=node3.value;return n==null||allowScalar&&identity.isScalar(n)&&n.value==null&&!n.commentBefore&&!n.comment&&!n.tag})}hasIn(path){let[key2,...rest]=path;if(rest.length===0)return this.has(key2);let node3=this.get(key2,!0);return identity.isCollection(node3)?node3.hasIn(rest):!1}setIn(path,value){let[key2,...rest]=path;if(rest.length===0)this.set(key2,value);else{let node3=this.get(key2,!0);if(identity.isCollection(node3))node3.setIn(rest,value);else if(node3===void 0&&this.schema)this.set(key2,collectionFromPath(this.schema,rest,value));else throw new Error(`Expected YAML collection at ${key2}. Remaining path: ${rest}`)}}};exports2.Collection=Collection;exports2.collectionFromPath=collectionFromPath;exports2.isEmptyPath=isEmptyPath}});var require_stringifyComment=__commonJS({"node_modules/yaml/dist/stringify/stringifyComment.js"(exports2){"use strict";var stringifyComment=str=>str.replace(/^(?!$)(?: $)?/gm,"#");function indentComment(comment,indent){return/^\n+$/.test(comment)?comment.substring(1):indent?comment.replace(/^(?! *$)/gm,indent):comment}var lineComment=(str,indent,comment)=>str.endsWith(`
`)?indentComment(comment,indent):comment.includes(`
`)?`
`+indentComment(comment,indent):(str.endsWith(" ")?"":" ")+comment;exports2.indentComment=indentComment;exports2.lineComment=lineComment;exports2.stringifyComment=stringifyComment}});var require_foldFlowLines=__commonJS({"node_modules/yaml/dist/stringify/foldFlowLines.js"(exports2){"use strict";var FOLD_FLOW="flow",FOLD_BLOCK="block",FOLD_QUOTED="quoted";function foldFlowLines(text3,indent,mode="flow",{indentAtStart,lineWidth=80,minContentWidth=20,onFold,onOverflow}={}){if(!lineWidth||lineWidth<0)return text3;lineWidth<minContentWidth&&(minContentWidth=0);let endStep=Math.max(1+minContentWidth,1+lineWidth-indent.length);if(text3.length<=endStep)return text3;let folds=[],escapedFolds={},end=lineWidth-indent.length;typeof indentAtStart=="number"&&(indentAtStart>lineWidth-Math.max(2,minContentWidth)?folds.push(0):end=lineWidth-indentAtStart);let split,prev,overflow=!1,i=-1,escStart=-1,escEnd=-1;mode===FOLD_BLOCK&&(i=consumeMoreIndentedLines(text3,i,indent.length),i!==-1&&(end=i+endStep));for(let ch;ch=text3[i+=1];){if(mode===FOLD_QUOTED&&ch==="\\"){switch(escStart=i,text3[i+1]){case"x":i+=3;break;case"u":i+=5;break;case"U":i+=9;break;default:i+=1}escEnd=i}if(ch===`
`)mode===FOLD_BLOCK&&(i=consumeMoreIndentedLines(text3,i,indent.length)),end=i+indent.length+endStep,split=void 0;else{if(ch===" "&&prev&&prev!==" "&&prev!==`
`&&prev!=="	"){let next=text3[i+1];next&&next!==" "&&next!==`
`&&next!=="	"&&(split=i)}if(i>=end)if(split)folds.push(split),end=split+endStep,split=void 0;else if(mode===FOLD_QUOTED){for(;prev===" "||prev==="	";)prev=ch,ch=text3[i+=1],overflow=!0;let j=i>escEnd+1?i-2:escStart-1;if(escapedFolds[j])return text3;folds.push(j),escapedFolds[j]=!0,end=j+endStep,split=void 0}else overflow=!0}prev=ch}if(overflow&&onOverflow&&onOverflow(),folds.length===0)return text3;onFold&&onFold();let res=text3.slice(0,folds[0]);for(let i2=0;i2<folds.length;++i2){let fold=folds[i2],end2=folds[i2+1]||text3.length;fold===0?res=`
${indent}${text3.slice(0,end2)}`:(mode===FOLD_QUOTED&&escapedFolds[fold]&&(res+=`${text3[fold]}\\`),res+=`
${indent}${text3.slice(fold+1,end2)}`)}return res}function consumeMoreIndentedLines(text3,i,indent){let end=i,start=i+1,ch=text3[start];for(;ch===" "||ch==="	";)if(i<start+indent)ch=text3[++i];else{do ch=text3[++i];while(ch&&ch!==`
`);end=i,start=i+1,ch=text3[start]}return end}exports2.FOLD_BLOCK=FOLD_BLOCK;exports2.FOLD_FLOW=FOLD_FLOW;exports2.FOLD_QUOTED=FOLD_QUOTED;exports2.foldFlowLines=foldFlowLines}});var require_stringifyString=__commonJS({"node_modules/yaml/dist/stringify/stringifyString.js"(exports2){"use strict";var Scalar=require_Scalar(),foldFlowLines=require_foldFlowLines(),getFoldOptions=(ctx,isBlock)=>({indentAtStart:isBlock?ctx.indent.length:ctx.indentAtStart,lineWidth:ctx.options.lineWidth,minContentWidth:ctx.options.minContentWidth}),containsDocumentMarker=str=>/^(%|---|\.\.\.)/m.test(str);function lineLengthOverLimit(str,lineWidth,indentLength){if(!lineWidth||lineWidth<0)return!1;let limit=lineWidth-indentLength,strLen=str.length;if(strLen<=limit)return!1;for(let i=0,start=0;i<strLen;++i)if(str[i]===`
`){if(i-start>limit)return!0;if(start=i+1,strLen-start<=limit)return!1}return!0}function doubleQuotedString(value,ctx){let json=JSON.stringify(value);if(ctx.options.doubleQuotedAsJSON)return json;let{implicitKey}=ctx,minMultiLineLength=ctx.options.doubleQuotedMinMultiLineLength,indent=ctx.indent||(containsDocumentMarker(value)?"  ":""),str="",start=0;for(let i=0,ch=json[i];ch;ch=json[++i])if(ch===" "&&json[i+1]==="\\"&&json[i+2]==="n"&&(str+=json.slice(start,i)+"\\ ",i+=1,start=i,ch="\\"),ch==="\\")switch(json[i+1]){case"u":{str+=json.slice(start,i);let code=json.substr(i+2,4);switch(code){case"0000":str+="\\0";break;case"0007":str+="\\a";break;case"000b":str+="\\v";break;case"001b":str+="\\e";break;case"0085":str+="\\N";break;case"00a0":str+="\\_";break;case"2028":str+="\\L";break;case"2029":str+="\\P";break;default:code.substr(0,2)==="00"?str+="\\x"+code.substr(2):str+=json.substr(i,6)}i+=5,start=i+1}break;case"n":if(implicitKey||json[i+2]==='"'||json.length<minMultiLineLength)i+=1;else{for(str+=json.slice(start,i)+`

`;json[i+2]==="\\"&&json[i+3]==="n"&&json[i+4]!=='"';)str+=`
`,i+=2;str+=indent,json[i+2]===" "&&(str+="\\"),i+=1,start=i+1}break;default:i+=1}return str=start?str+json.slice(start):json,implicitKey?str:foldFlowLines.foldFlowLines(str,indent,foldFlowLines.FOLD_QUOTED,getFoldOptions(ctx,!1))}function singleQuotedString(value,ctx){if(ctx.options.singleQuote===!1||ctx.implicitKey&&value.includes(`
`)||/[ \t]\n|\n[ \t]/.test(value))return doubleQuotedString(value,ctx);let indent=ctx.indent||(containsDocumentMarker(value)?"  ":""),res="'"+value.replace(/'/g,"''").replace(/\n+/g,`$&
${indent}`)+"'";return ctx.implicitKey?res:foldFlowLines.foldFlowLines(res,indent,foldFlowLines.FOLD_FLOW,getFoldOptions(ctx,!1))}function quotedString(value,ctx){let{singleQuote}=ctx.options,qs;if(singleQuote===!1)qs=doubleQuotedString;else{let hasDouble=value.includes('"'),hasSingle=value.includes("'");hasDouble&&!hasSingle?qs=singleQuotedString:hasSingle&&!hasDouble?qs=doubleQuotedString:qs=singleQuote?singleQuotedString:doubleQuotedString}return qs(value,ctx)}var blockEndNewlines;try{blockEndNewlines=new RegExp(`(^|(?<!
))
+(?!
|$)`,"g")}catch{blockEndNewlines=/\n+(?!\n|$)/g}function blockString({comment,type,value},ctx,onComment,onChompKeep){let{blockQuote,commentString,lineWidth}=ctx.options;if(!blockQuote||/\n[\t ]+$/.test(value))return quotedString(value,ctx);let indent=ctx.indent||(ctx.forceBlockIndent||containsDocumentMarker(value)?"  ":""),literal3=blockQuote==="literal"?!0:blockQuote==="folded"||type===Scalar.Scalar.BLOCK_FOLDED?!1:type===Scalar.Scalar.BLOCK_LITERAL?!0:!lineLengthOverLimit(value,lineWidth,indent.length);if(!value)return literal3?`|
`:`>
`;let chomp,endStart;for(endStart=value.length;endStart>0;--endStart){let ch=value[endStart-1];if(ch!==`
`&&ch!=="	"&&ch!==" ")break}let end=value.substring(endStart),endNlPos=end.indexOf(`
`);endNlPos===-1?chomp="-":value===end||endNlPos!==end.length-1?(chomp="+",onChompKeep&&onChompKeep()):chomp="",end&&(value=value.slice(0,-end.length),end[end.length-1]===`
`&&(end=end.slice(0,-1)),end=end.replace(blockEndNewlines,`$&${indent}`));let startWithSpace=!1,startEnd,startNlPos=-1;for(startEnd=0;startEnd<value.length;++startEnd){let ch=value[startEnd];if(ch===" ")startWithSpace=!0;else if(ch===`
`)startNlPos=startEnd;else break}let start=value.substring(0,startNlPos<startEnd?startNlPos+1:startEnd);start&&(value=value.substring(start.length),start=start.replace(/\n+/g,`$&${indent}`));let header=(startWithSpace?indent?"2":"1":"")+chomp;if(comment&&(header+=" "+commentString(comment.replace(/ ?[\r\n]+/g," ")),onComment&&onComment()),!literal3){let foldedValue=value.replace(/\n+/g,`
$&`).replace(/(?:^|\n)([\t ].*)(?:([\n\t ]*)\n(?![\n\t ]))?/g,"$1$2").replace(/\n+/g,`$&${indent}`),literalFallback=!1,foldOptions=getFoldOptions(ctx,!0);blockQuote!=="folded"&&type!==Scalar.Scalar.BLOCK_FOLDED&&(foldOptions.onOverflow=()=>{literalFallback=!0});let body=foldFlowLines.foldFlowLines(`${start}${foldedValue}${end}`,indent,foldFlowLines.FOLD_BLOCK,foldOptions);if(!literalFallback)return`>${header}
${indent}${body}`}return value=value.replace(/\n+/g,`$&${indent}`),`|${header}
${indent}${start}${value}${end}`}function plainString(item,ctx,onComment,onChompKeep){let{type,value}=item,{actualString,implicitKey,indent,indentStep,inFlow}=ctx;if(implicitKey&&value.includes(`
`)||inFlow&&/[[\]{},]/.test(value))return quotedString(value,ctx);if(/^[\n\t ,[\]{}#&*!|>'"%@`]|^[?-]$|^[?-][ \t]|[\n:][ \t]|[ \t]\n|[\n\t ]#|[\n\t :]$/.test(value))return implicitKey||inFlow||!value.includes(`
`)?quotedString(value,ctx):blockString(item,ctx,onComment,onChompKeep);if(!implicitKey&&!inFlow&&type!==Scalar.Scalar.PLAIN&&value.includes(`
`))return blockString(item,ctx,onComment,onChompKeep);if(containsDocumentMarker(value)){if(indent==="")return ctx.forceBlockIndent=!0,blockString(item,ctx,onComment,onChompKeep);if(implicitKey&&indent===indentStep)return quotedString(value,ctx)}let str=value.replace(/\n+/g,`$&
${indent}`);if(actualString){let test=tag=>tag.default&&tag.tag!=="tag:yaml.org,2002:str"&&tag.test?.test(str),{compat,tags}=ctx.doc.schema;if(tags.some(test)||compat?.some(test))return quotedString(value,ctx)}return implicitKey?str:foldFlowLines.foldFlowLines(str,indent,foldFlowLines.FOLD_FLOW,getFoldOptions(ctx,!1))}function stringifyString(item,ctx,onComment,onChompKeep){let{implicitKey,inFlow}=ctx,ss=typeof item.value=="string"?item:Object.assign({},item,{value:String(item.value)}),{type}=item;type!==Scalar.Scalar.QUOTE_DOUBLE&&/[\x00-\x08\x0b-\x1f\x7f-\x9f\u{D800}-\u{DFFF}]/u.test(ss.value)&&(type=Scalar.Scalar.QUOTE_DOUBLE);let _stringify=_type=>{switch(_type){case Scalar.Scalar.BLOCK_FOLDED:case Scalar.Scalar.BLOCK_LITERAL:return implicitKey||inFlow?quotedString(ss.value,ctx):blockString(ss,ctx,onComment,onChompKeep);case Scalar.Scalar.QUOTE_DOUBLE:return doubleQuotedString(ss.value,ctx);case Scalar.Scalar.QUOTE_SINGLE:return singleQuotedString(ss.value,ctx);case Scalar.Scalar.PLAIN:return plainString(ss,ctx,onComment,onChompKeep);default:return null}},res=_stringify(type);if(res===null){let{defaultKeyType,defaultStringType}=ctx.options,t=implicitKey&&defaultKeyType||defaultStringType;if(res=_stringify(t),res===null)throw new Error(`Unsupported default string type ${t}`)}return res}exports2.stringifyString=stringifyString}});var require_stringify=__commonJS({"node_modules/yaml/dist/stringify/stringify.js"(exports2){"use strict";var anchors=require_anchors(),identity=require_identity(),stringifyComment=require_stringifyComment(),stringifyString=require_stringifyString();function createStringifyContext(doc,options3){let opt=Object.assign({blockQuote:!0,commentString:stringifyComment.stringifyComment,defaultKeyType:null,defaultStringType:"PLAIN",directives:null,doubleQuotedAsJSON:!1,doubleQuotedMinMultiLineLength:40,falseStr:"false",flowCollectionPadding:!0,indentSeq:!0,lineWidth:80,minContentWidth:20,nullStr:"null",simpleKeys:!1,singleQuote:null,trailingComma:!1,trueStr:"true",verifyAliasOrder:!0},doc.schema.toStringOptions,options3),inFlow;switch(opt.collectionStyle){case"block":inFlow=!1;break;case"flow":inFlow=!0;break;default:inFlow=null}return{anchors:new Set,doc,flowCollectionPadding:opt.flowCollectionPadding?" ":"",indent:"",indentStep:typeof opt.indent=="number"?" ".repeat(opt.indent):"  ",inFlow,options:opt}}function getTagObject(tags,item){if(item.tag){let match=tags.filter(t=>t.tag===item.tag);if(match.length>0)return match.find(t=>t.format===item.format)??match[0]}let tagObj,obj;if(identity.isScalar(item)){obj=item.value;let match=tags.filter(t=>t.identify?.(obj));if(match.length>1){let testMatch=match.filter(t=>t.test);testMatch.length>0&&(match=testMatch)}tagObj=match.find(t=>t.format===item.format)??match.find(t=>!t.format)}else obj=item,tagObj=tags.find(t=>t.nodeClass&&obj instanceof t.nodeClass);if(!tagObj){let name7=obj?.constructor?.name??(obj===null?"null":typeof obj);throw new Error(`Tag not resolved for ${name7} value`)}return tagObj}function stringifyProps(node3,tagObj,{anchors:anchors$1,doc}){if(!doc.directives)return"";let props=[],anchor2=(identity.isScalar(node3)||identity.isCollection(node3))&&node3.anchor;anchor2&&anchors.anchorIsValid(anchor2)&&(anchors$1.add(anchor2),props.push(`&${anchor2}`));let tag=node3.tag??(tagObj.default?null:tagObj.tag);return tag&&props.push(doc.directives.tagString(tag)),props.join(" ")}function stringify(item,ctx,onComment,onChompKeep){if(identity.isPair(item))return item.toString(ctx,onComment,onChompKeep);if(identity.isAlias(item)){if(ctx.doc.directives)return item.toString(ctx);if(ctx.resolvedAliases?.has(item))throw new TypeError("Cannot stringify circular structure without alias nodes");ctx.resolvedAliases?ctx.resolvedAliases.add(item):ctx.resolvedAliases=new Set([item]),item=item.resolve(ctx.doc)}let tagObj,node3=identity.isNode(item)?item:ctx.doc.createNode(item,{onTagObj:o=>tagObj=o});tagObj??(tagObj=getTagObject(ctx.doc.schema.tags,node3));let props=stringifyProps(node3,tagObj,ctx);props.length>0&&(ctx.indentAtStart=(ctx.indentAtStart??0)+props.length+1);let str=typeof tagObj.stringify=="function"?tagObj.stringify(node3,ctx,onComment,onChompKeep):identity.isScalar(node3)?stringifyString.stringifyString(node3,ctx,onComment,onChompKeep):node3.toString(ctx,onComment,onChompKeep);return props?identity.isScalar(node3)||str[0]==="{"||str[0]==="["?`${props} ${str}`:`${props}
${ctx.indent}${str}`:str}exports2.createStringifyContext=createStringifyContext;exports2.stringify=stringify}});var require_stringifyPair=__commonJS({"node_modules/yaml/dist/stringify/stringifyPair.js"(exports2){"use strict";var identity=require_identity(),Scalar=require_Scalar(),stringify=require_stringify(),stringifyComment=require_stringifyComment();function stringifyPair({key:key2,value},ctx,onComment,onChompKeep){let{allNullValues,doc,indent,indentStep,options:{commentString,indentSeq,simpleKeys}}=ctx,keyComment=identity.isNode(key2)&&key2.comment||null;if(simpleKeys){if(keyComment)throw new Error("With simple keys, key nodes cannot have comments");if(identity.isCollection(key2)||!identity.isNode(key2)&&typeof key2=="object"){let msg="With simple keys, collection cannot be used as a key value";throw new Error(msg)}}let explicitKey=!simpleKeys&&(!key2||keyComment&&value==null&&!ctx.inFlow||identity.isCollection(key2)||(identity.isScalar(key2)?key2.type===Scalar.Scalar.BLOCK_FOLDED||key2.type===Scalar.Scalar.BLOCK_LITERAL:typeof key2=="object"));ctx=Object.assign({},ctx,{allNullValues:!1,implicitKey:!explicitKey&&(simpleKeys||!allNullValues),indent:indent+indentStep});let keyCommentDone=!1,chompKeep=!1,str=stringify.stringify(key2,ctx,()=>keyCommentDone=!0,()=>chompKeep=!0);if(!explicitKey&&!ctx.inFlow&&str.length>1024){if(simpleKeys)throw new Error("With simple keys, single line scalar must not span more than 1024 characters");explicitKey=!0}if(ctx.inFlow){if(allNullValues||value==null)return keyCommentDone&&onComment&&onComment(),str===""?"?":explicitKey?`? ${str}`:str}else if(allNullValues&&!simpleKeys||value==null&&explicitKey)return str=`? ${str}`,keyComment&&!keyCommentDone?str+=stringifyComment.lineComment(str,ctx.indent,commentString(keyComment)):chompKeep&&onChompKeep&&onChompKeep(),str;keyCommentDone&&(keyComment=null),explicitKey?(keyComment&&(str+=stringifyComment.lineComment(str,ctx.indent,commentString(keyComment))),str=`? ${str}
${indent}:`):(str=`${str}:`,keyComment&&(str+=stringifyComment.lineComment(str,ctx.indent,commentString(keyComment))));let vsb,vcb,valueComment;identity.isNode(value)?(vsb=!!value.spaceBefore,vcb=value.commentBefore,valueComment=value.comment):(vsb=!1,vcb=null,valueComment=null,value&&typeof value=="object"&&(value=doc.createNode(value))),ctx.implicitKey=!1,!explicitKey&&!keyComment&&identity.isScalar(value)&&(ctx.indentAtStart=str.length+1),chompKeep=!1,!indentSeq&&indentStep.length>=2&&!ctx.inFlow&&!explicitKey&&identity.isSeq(value)&&!value.flow&&!value.tag&&!value.anchor&&(ctx.indent=ctx.indent.substring(2));let valueCommentDone=!1,valueStr=stringify.stringify(value,ctx,()=>valueCommentDone=!0,()=>chompKeep=!0),ws=" ";if(keyComment||vsb||vcb){if(ws=vsb?`
`:"",vcb){let cs=commentString(vcb);ws+=`
${stringifyComment.indentComment(cs,ctx.indent)}`}valueStr===""&&!ctx.inFlow?ws===`
`&&valueComment&&(ws=`

`):ws+=`
${ctx.indent}`}else if(!explicitKey&&identity.isCollection(value)){let vs0=valueStr[0],nl0=valueStr.indexOf(`
`),hasNewline=nl0!==-1,flow=ctx.inFlow??value.flow??value.items.length===0;if(hasNewline||!flow){let hasPropsLine=!1;if(hasNewline&&(vs0==="&"||vs0==="!")){let sp0=valueStr.indexOf(" ");vs0==="&"&&sp0!==-1&&sp0<nl0&&valueStr[sp0+1]==="!"&&(sp0=valueStr.indexOf(" ",sp0+1)),(sp0===-1||nl0<sp0)&&(hasPropsLine=!0)}hasPropsLine||(ws=`
${ctx.indent}`)}}else(valueStr===""||valueStr[0]===`
`)&&(ws="");return str+=ws+valueStr,ctx.inFlow?valueCommentDone&&onComment&&onComment():valueComment&&!valueCommentDone?str+=stringifyComment.lineComment(str,ctx.indent,commentString(valueComment)):chompKeep&&onChompKeep&&onChompKeep(),str}exports2.stringifyPair=stringifyPair}});var require_log=__commonJS({"node_modules/yaml/dist/log.js"(exports2){"use strict";var node_process=require("process");function debug(logLevel,...messages2){logLevel==="debug"&&console.log(...messages2)}function warn(logLevel,warning){(logLevel==="debug"||logLevel==="warn")&&(typeof node_process.emitWarning=="function"?node_process.emitWarning(warning):console.warn(warning))}exports2.debug=debug;exports2.warn=warn}});var require_merge=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/merge.js"(exports2){"use strict";var identity=require_identity(),Scalar=require_Scalar(),MERGE_KEY="<<",merge2={identify:value=>value===MERGE_KEY||typeof value=="symbol"&&value.description===MERGE_KEY,default:"key",tag:"tag:yaml.org,2002:merge",test:/^<<$/,resolve:()=>Object.assign(new Scalar.Scalar(Symbol(MERGE_KEY)),{addToJSMap:addMergeToJSMap}),stringify:()=>MERGE_KEY},isMergeKey2=(ctx,key2)=>(merge2.identify(key2)||identity.isScalar(key2)&&(!key2.type||key2.type===Scalar.Scalar.PLAIN)&&merge2.identify(key2.value))&&ctx?.doc.schema.tags.some(tag=>tag.tag===merge2.tag&&tag.default);function addMergeToJSMap(ctx,map,value){let source=resolveAliasValue(ctx,value);if(identity.isSeq(source))for(let it of source.items)mergeValue(ctx,map,it);else if(Array.isArray(source))for(let it of source)mergeValue(ctx,map,it);else mergeValue(ctx,map,source)}function mergeValue(ctx,map,value){let source=resolveAliasValue(ctx,value);if(!identity.isMap(source))throw new Error("Merge sources must be maps or map aliases");let srcMap=source.toJSON(null,ctx,Map);for(let[key2,value2]of srcMap)map instanceof Map?map.has(key2)||map.set(key2,value2):map instanceof Set?map.add(key2):Object.prototype.hasOwnProperty.call(map,key2)||Object.defineProperty(map,key2,{value:value2,writable:!0,enumerable:!0,configurable:!0});return map}function resolveAliasValue(ctx,value){return ctx&&identity.isAlias(value)?value.resolve(ctx.doc,ctx):value}exports2.addMergeToJSMap=addMergeToJSMap;exports2.isMergeKey=isMergeKey2;exports2.merge=merge2}});var require_addPairToJSMap=__commonJS({"node_modules/yaml/dist/nodes/addPairToJSMap.js"(exports2){"use strict";var log=require_log(),merge2=require_merge(),stringify=require_stringify(),identity=require_identity(),toJS=require_toJS();function addPairToJSMap(ctx,map,{key:key2,value}){if(identity.isNode(key2)&&key2.addToJSMap)key2.addToJSMap(ctx,map,value);else if(merge2.isMergeKey(ctx,key2))merge2.addMergeToJSMap(ctx,map,value);else{let jsKey=toJS.toJS(key2,"",ctx);if(map instanceof Map)map.set(jsKey,toJS.toJS(value,jsKey,ctx));else if(map instanceof Set)map.add(jsKey);else{let stringKey=stringifyKey(key2,jsKey,ctx),jsValue=toJS.toJS(value,stringKey,ctx);stringKey in map?Object.defineProperty(map,stringKey,{value:jsValue,writable:!0,enumerable:!0,configurable:!0}):map[stringKey]=jsValue}}return map}function stringifyKey(key2,jsKey,ctx){if(jsKey===null)return"";if(typeof jsKey!="object")return String(jsKey);if(identity.isNode(key2)&&ctx?.doc){let strCtx=stringify.createStringifyContext(ctx.doc,{});strCtx.anchors=new Set;for(let node3 of ctx.anchors.keys())strCtx.anchors.add(node3.anchor);strCtx.inFlow=!0,strCtx.inStringifyKey=!0;let strKey=key2.toString(strCtx);if(!ctx.mapKeyWarned){let jsonStr=JSON.stringify(strKey);jsonStr.length>40&&(jsonStr=jsonStr.substring(0,36)+'..."'),log.warn(ctx.doc.options.logLevel,`Keys with collection values will be stringified due to JS Object restrictions: ${jsonStr}. Set mapAsMap: true to use object keys.`),ctx.mapKeyWarned=!0}return strKey}return JSON.stringify(jsKey)}exports2.addPairToJSMap=addPairToJSMap}});var require_Pair=__commonJS({"node_modules/yaml/dist/nodes/Pair.js"(exports2){"use strict";var createNode=require_createNode(),stringifyPair=require_stringifyPair(),addPairToJSMap=require_addPairToJSMap(),identity=require_identity();function createPair(key2,value,ctx){let k=createNode.createNode(key2,void 0,ctx),v=createNode.createNode(value,void 0,ctx);return new Pair(k,v)}var Pair=class _Pair{constructor(key2,value=null){Object.defineProperty(this,identity.NODE_TYPE,{value:identity.PAIR}),this.key=key2,this.value=value}clone(schema17){let{key:key2,value}=this;return identity.isNode(key2)&&(key2=key2.clone(schema17)),identity.isNode(value)&&(value=value.clone(schema17)),new _Pair(key2,value)}toJSON(_,ctx){let pair=ctx?.mapAsMap?new Map:{};return addPairToJSMap.addPairToJSMap(ctx,pair,this)}toString(ctx,onComment,onChompKeep){return ctx?.doc?stringifyPair.stringifyPair(this,ctx,onComment,onChompKeep):JSON.stringify(this)}};exports2.Pair=Pair;exports2.createPair=createPair}});var require_stringifyCollection=__commonJS({"node_modules/yaml/dist/stringify/stringifyCollection.js"(exports2){"use strict";var identity=require_identity(),stringify=require_stringify(),stringifyComment=require_stringifyComment();function stringifyCollection(collection,ctx,options3){return(ctx.inFlow??collection.flow?stringifyFlowCollection:stringifyBlockCollection)(collection,ctx,options3)}function stringifyBlockCollection({comment,items},ctx,{blockItemPrefix,flowChars,itemIndent,onChompKeep,onComment}){let{indent,options:{commentString}}=ctx,itemCtx=Object.assign({},ctx,{indent:itemIndent,type:null}),chompKeep=!1,lines=[];for(let i=0;i<items.length;++i){let item=items[i],comment2=null;if(identity.isNode(item))!chompKeep&&item.spaceBefore&&lines.push(""),addCommentBefore(ctx,lines,item.commentBefore,chompKeep),item.comment&&(comment2=item.comment);else if(identity.isPair(item)){let ik=identity.isNode(item.key)?item.key:null;ik&&(!chompKeep&&ik.spaceBefore&&lines.push(""),addCommentBefore(ctx,lines,ik.commentBefore,chompKeep))}chompKeep=!1;let str2=stringify.stringify(item,itemCtx,()=>comment2=null,()=>chompKeep=!0);comment2&&(str2+=stringifyComment.lineComment(str2,itemIndent,commentString(comment2))),chompKeep&&comment2&&(chompKeep=!1),lines.push(blockItemPrefix+str2)}let str;if(lines.length===0)str=flowChars.start+flowChars.end;else{str=lines[0];for(let i=1;i<lines.length;++i){let line2=lines[i];str+=line2?`
${indent}${line2}`:`
`}}return comment?(str+=`
`+stringifyComment.indentComment(commentString(comment),indent),onComment&&onComment()):chompKeep&&onChompKeep&&onChompKeep(),str}function stringifyFlowCollection({items},ctx,{flowChars,itemIndent}){let{indent,indentStep,flowCollectionPadding:fcPadding,options:{commentString}}=ctx;itemIndent+=indentStep;let itemCtx=Object.assign({},ctx,{indent:itemIndent,inFlow:!0,type:null}),reqNewline=!1,linesAtValue=0,lines=[];for(let i=0;i<items.length;++i){let item=items[i],comment=null;if(identity.isNode(item))item.spaceBefore&&lines.push(""),addCommentBefore(ctx,lines,item.commentBefore,!1),item.comment&&(comment=item.comment);else if(identity.isPair(item)){let ik=identity.isNode(item.key)?item.key:null;ik&&(ik.spaceBefore&&lines.push(""),addCommentBefore(ctx,lines,ik.commentBefore,!1),ik.comment&&(reqNewline=!0));let iv=identity.isNode(item.value)?item.value:null;iv?(iv.comment&&(comment=iv.comment),iv.commentBefore&&(reqNewline=!0)):item.value==null&&ik?.comment&&(comment=ik.comment)}comment&&(reqNewline=!0);let str=stringify.stringify(item,itemCtx,()=>comment=null);reqNewline||(reqNewline=lines.length>linesAtValue||str.includes(`
`)),i<items.length-1?str+=",":ctx.options.trailingComma&&(ctx.options.lineWidth>0&&(reqNewline||(reqNewline=lines.reduce((sum,line2)=>sum+line2.length+2,2)+(str.length+2)>ctx.options.lineWidth)),reqNewline&&(str+=",")),comment&&(str+=stringifyComment.lineComment(str,itemIndent,commentString(comment))),lines.push(str),linesAtValue=lines.length}let{start,end}=flowChars;if(lines.length===0)return start+end;if(!reqNewline){let len=lines.reduce((sum,line2)=>sum+line2.length+2,2);reqNewline=ctx.options.lineWidth>0&&len>ctx.options.lineWidth}if(reqNewline){let str=start;for(let line2 of lines)str+=line2?`
${indentStep}${indent}${line2}`:`
`;return`${str}
${indent}${end}`}else return`${start}${fcPadding}${lines.join(" ")}${fcPadding}${end}`}function addCommentBefore({indent,options:{commentString}},lines,comment,chompKeep){if(comment&&chompKeep&&(comment=comment.replace(/^\n+/,"")),comment){let ic=stringifyComment.indentComment(commentString(comment),indent);lines.push(ic.trimStart())}}exports2.stringifyCollection=stringifyCollection}});var require_YAMLMap=__commonJS({"node_modules/yaml/dist/nodes/YAMLMap.js"(exports2){"use strict";var stringifyCollection=require_stringifyCollection(),addPairToJSMap=require_addPairToJSMap(),Collection=require_Collection(),identity=require_identity(),Pair=require_Pair(),Scalar=require_Scalar();function findPair(items,key2){let k=identity.isScalar(key2)?key2.value:key2;for(let it of items)if(identity.isPair(it)&&(it.key===key2||it.key===k||identity.isScalar(it.key)&&it.key.value===k))return it}var YAMLMap=class extends Collection.Collection{static get tagName(){return"tag:yaml.org,2002:map"}constructor(schema17){super(identity.MAP,schema17),this.items=[]}static from(schema17,obj,ctx){let{keepUndefined,replacer}=ctx,map=new this(schema17),add=(key2,value)=>{if(typeof replacer=="function")value=replacer.call(obj,key2,value);else if(Array.isArray(replacer)&&!replacer.includes(key2))return;(value!==void 0||keepUndefined)&&map.items.push(Pair.createPair(key2,value,ctx))};if(obj instanceof Map)for(let[key2,value]of obj)add(key2,value);else if(obj&&typeof obj=="object")for(let key2 of Object.keys(obj))add(key2,obj[key2]);return typeof schema17.sortMapEntries=="function"&&map.items.sort(schema17.sortMapEntries),map}add(pair,overwrite){let _pair;identity.isPair(pair)?_pair=pair:!pair||typeof pair!="object"||!("key"in pair)?_pair=new Pair.Pair(pair,pair?.value):_pair=new Pair.Pair(pair.key,pair.value);let prev=findPair(this.items,_pair.key),sortEntries=this.schema?.sortMapEntries;if(prev){if(!overwrite)throw new Error(`Key ${_pair.key} already set`);identity.isScalar(prev.value)&&Scalar.isScalarValue(_pair.value)?prev.value.value=_pair.value:prev.value=_pair.value}else if(sortEntries){let i=this.items.findIndex(item=>sortEntries(_pair,item)<0);i===-1?this.items.push(_pair):this.items.splice(i,0,_pair)}else this.items.push(_pair)}delete(key2){let it=findPair(this.items,key2);return it?this.items.splice(this.items.indexOf(it),1).length>0:!1}get(key2,keepScalar){let node3=findPair(this.items,key2)?.value;return(!keepScalar&&identity.isScalar(node3)?node3.value:node3)??void 0}has(key2){return!!findPair(this.items,key2)}set(key2,value){this.add(new Pair.Pair(key2,value),!0)}toJSON(_,ctx,Type){let map=Type?new Type:ctx?.mapAsMap?new Map:{};ctx?.onCreate&&ctx.onCreate(map);for(let item of this.items)addPairToJSMap.addPairToJSMap(ctx,map,item);return map}toString(ctx,onComment,onChompKeep){if(!ctx)return JSON.stringify(this);for(let item of this.items)if(!identity.isPair(item))throw new Error(`Map items must all be pairs; found ${JSON.stringify(item)} instead`);return!ctx.allNullValues&&this.hasAllNullValues(!1)&&(ctx=Object.assign({},ctx,{allNullValues:!0})),stringifyCollection.stringifyCollection(this,ctx,{blockItemPrefix:"",flowChars:{start:"{",end:"}"},itemIndent:ctx.indent||"",onChompKeep,onComment})}};exports2.YAMLMap=YAMLMap;exports2.findPair=findPair}});var require_map=__commonJS({"node_modules/yaml/dist/schema/common/map.js"(exports2){"use strict";var identity=require_identity(),YAMLMap=require_YAMLMap(),map={collection:"map",default:!0,nodeClass:YAMLMap.YAMLMap,tag:"tag:yaml.org,2002:map",resolve(map2,onError){return identity.isMap(map2)||onError("Expected a mapping for this tag"),map2},createNode:(schema17,obj,ctx)=>YAMLMap.YAMLMap.from(schema17,obj,ctx)};exports2.map=map}});var require_YAMLSeq=__commonJS({"node_modules/yaml/dist/nodes/YAMLSeq.js"(exports2){"use strict";var createNode=require_createNode(),stringifyCollection=require_stringifyCollection(),Collection=require_Collection(),identity=require_identity(),Scalar=require_Scalar(),toJS=require_toJS(),YAMLSeq=class extends Collection.Collection{static get tagName(){return"tag:yaml.org,2002:seq"}constructor(schema17){super(identity.SEQ,schema17),this.items=[]}add(value){this.items.push(value)}delete(key2){let idx=asItemIndex(key2);return typeof idx!="number"?!1:this.items.splice(idx,1).length>0}get(key2,keepScalar){let idx=asItemIndex(key2);if(typeof idx!="number")return;let it=this.items[idx];return!keepScalar&&identity.isScalar(it)?it.value:it}has(key2){let idx=asItemIndex(key2);return typeof idx=="number"&&idx<this.items.length}set(key2,value){let idx=asItemIndex(key2);if(typeof idx!="number")throw new Error(`Expected a valid index, not ${key2}.`);let prev=this.items[idx];identity.isScalar(prev)&&Scalar.isScalarValue(value)?prev.value=value:this.items[idx]=value}toJSON(_,ctx){let seq=[];ctx?.onCreate&&ctx.onCreate(seq);let i=0;for(let item of this.items)seq.push(toJS.toJS(item,String(i++),ctx));return seq}toString(ctx,onComment,onChompKeep){return ctx?stringifyCollection.stringifyCollection(this,ctx,{blockItemPrefix:"- ",flowChars:{start:"[",end:"]"},itemIndent:(ctx.indent||"")+"  ",onChompKeep,onComment}):JSON.stringify(this)}static from(schema17,obj,ctx){let{replacer}=ctx,seq=new this(schema17);if(obj&&Symbol.iterator in Object(obj)){let i=0;for(let it of obj){if(typeof replacer=="function"){let key2=obj instanceof Set?it:String(i++);it=replacer.call(obj,key2,it)}seq.items.push(createNode.createNode(it,void 0,ctx))}}return seq}};function asItemIndex(key2){let idx=identity.isScalar(key2)?key2.value:key2;return idx&&typeof idx=="string"&&(idx=Number(idx)),typeof idx=="number"&&Number.isInteger(idx)&&idx>=0?idx:null}exports2.YAMLSeq=YAMLSeq}});var require_seq=__commonJS({"node_modules/yaml/dist/schema/common/seq.js"(exports2){"use strict";var identity=require_identity(),YAMLSeq=require_YAMLSeq(),seq={collection:"seq",default:!0,nodeClass:YAMLSeq.YAMLSeq,tag:"tag:yaml.org,2002:seq",resolve(seq2,onError){return identity.isSeq(seq2)||onError("Expected a sequence for this tag"),seq2},createNode:(schema17,obj,ctx)=>YAMLSeq.YAMLSeq.from(schema17,obj,ctx)};exports2.seq=seq}});var require_string=__commonJS({"node_modules/yaml/dist/schema/common/string.js"(exports2){"use strict";var stringifyString=require_stringifyString(),string3={identify:value=>typeof value=="string",default:!0,tag:"tag:yaml.org,2002:str",resolve:str=>str,stringify(item,ctx,onComment,onChompKeep){return ctx=Object.assign({actualString:!0},ctx),stringifyString.stringifyString(item,ctx,onComment,onChompKeep)}};exports2.string=string3}});var require_null=__commonJS({"node_modules/yaml/dist/schema/common/null.js"(exports2){"use strict";var Scalar=require_Scalar(),nullTag={identify:value=>value==null,createNode:()=>new Scalar.Scalar(null),default:!0,tag:"tag:yaml.org,2002:null",test:/^(?:~|[Nn]ull|NULL)?$/,resolve:()=>new Scalar.Scalar(null),stringify:({source},ctx)=>typeof source=="string"&&nullTag.test.test(source)?source:ctx.options.nullStr};exports2.nullTag=nullTag}});var require_bool=__commonJS({"node_modules/yaml/dist/schema/core/bool.js"(exports2){"use strict";var Scalar=require_Scalar(),boolTag={identify:value=>typeof value=="boolean",default:!0,tag:"tag:yaml.org,2002:bool",test:/^(?:[Tt]rue|TRUE|[Ff]alse|FALSE)$/,resolve:str=>new Scalar.Scalar(str[0]==="t"||str[0]==="T"),stringify({source,value},ctx){if(source&&boolTag.test.test(source)){let sv=source[0]==="t"||source[0]==="T";if(value===sv)return source}return value?ctx.options.trueStr:ctx.options.falseStr}};exports2.boolTag=boolTag}});var require_stringifyNumber=__commonJS({"node_modules/yaml/dist/stringify/stringifyNumber.js"(exports2){"use strict";function stringifyNumber({format,minFractionDigits,tag,value}){if(typeof value=="bigint")return String(value);let num=typeof value=="number"?value:Number(value);if(!isFinite(num))return isNaN(num)?".nan":num<0?"-.inf":".inf";let n=Object.is(value,-0)?"-0":JSON.stringify(value);if(!format&&minFractionDigits&&(!tag||tag==="tag:yaml.org,2002:float")&&/^-?\d/.test(n)&&!n.includes("e")){let i=n.indexOf(".");i<0&&(i=n.length,n+=".");let d=minFractionDigits-(n.length-i-1);for(;d-- >0;)n+="0"}return n}exports2.stringifyNumber=stringifyNumber}});var require_float=__commonJS({"node_modules/yaml/dist/schema/core/float.js"(exports2){"use strict";var Scalar=require_Scalar(),stringifyNumber=require_stringifyNumber(),floatNaN={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",test:/^(?:[-+]?\.(?:inf|Inf|INF)|\.nan|\.NaN|\.NAN)$/,resolve:str=>str.slice(-3).toLowerCase()==="nan"?NaN:str[0]==="-"?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY,stringify:stringifyNumber.stringifyNumber},floatExp={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",format:"EXP",test:/^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)[eE][-+]?[0-9]+$/,resolve:str=>parseFloat(str),stringify(node3){let num=Number(node3.value);return isFinite(num)?num.toExponential():stringifyNumber.stringifyNumber(node3)}},float2={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",test:/^[-+]?(?:\.[0-9]+|[0-9]+\.[0-9]*)$/,resolve(str){let node3=new Scalar.Scalar(parseFloat(str)),dot=str.indexOf(".");return dot!==-1&&str[str.length-1]==="0"&&(node3.minFractionDigits=str.length-dot-1),node3},stringify:stringifyNumber.stringifyNumber};exports2.float=float2;exports2.floatExp=floatExp;exports2.floatNaN=floatNaN}});var require_int=__commonJS({"node_modules/yaml/dist/schema/core/int.js"(exports2){"use strict";var stringifyNumber=require_stringifyNumber(),intIdentify=value=>typeof value=="bigint"||Number.isInteger(value),intResolve=(str,offset,radix,{intAsBigInt})=>intAsBigInt?BigInt(str):parseInt(str.substring(offset),radix);function intStringify(node3,radix,prefix){let{value}=node3;return intIdentify(value)&&value>=0?prefix+value.toString(radix):stringifyNumber.stringifyNumber(node3)}var intOct={identify:value=>intIdentify(value)&&value>=0,default:!0,tag:"tag:yaml.org,2002:int",format:"OCT",test:/^0o[0-7]+$/,resolve:(str,_onError,opt)=>intResolve(str,2,8,opt),stringify:node3=>intStringify(node3,8,"0o")},int2={identify:intIdentify,default:!0,tag:"tag:yaml.org,2002:int",test:/^[-+]?[0-9]+$/,resolve:(str,_onError,opt)=>intResolve(str,0,10,opt),stringify:stringifyNumber.stringifyNumber},intHex={identify:value=>intIdentify(value)&&value>=0,default:!0,tag:"tag:yaml.org,2002:int",format:"HEX",test:/^0x[0-9a-fA-F]+$/,resolve:(str,_onError,opt)=>intResolve(str,2,16,opt),stringify:node3=>intStringify(node3,16,"0x")};exports2.int=int2;exports2.intHex=intHex;exports2.intOct=intOct}});var require_schema=__commonJS({"node_modules/yaml/dist/schema/core/schema.js"(exports2){"use strict";var map=require_map(),_null3=require_null(),seq=require_seq(),string3=require_string(),bool=require_bool(),float2=require_float(),int2=require_int(),schema17=[map.map,seq.seq,string3.string,_null3.nullTag,bool.boolTag,int2.intOct,int2.int,int2.intHex,float2.floatNaN,float2.floatExp,float2.float];exports2.schema=schema17}});var require_schema2=__commonJS({"node_modules/yaml/dist/schema/json/schema.js"(exports2){"use strict";var Scalar=require_Scalar(),map=require_map(),seq=require_seq();function intIdentify(value){return typeof value=="bigint"||Number.isInteger(value)}var stringifyJSON=({value})=>JSON.stringify(value),jsonScalars=[{identify:value=>typeof value=="string",default:!0,tag:"tag:yaml.org,2002:str",resolve:str=>str,stringify:stringifyJSON},{identify:value=>value==null,createNode:()=>new Scalar.Scalar(null),default:!0,tag:"tag:yaml.org,2002:null",test:/^null$/,resolve:()=>null,stringify:stringifyJSON},{identify:value=>typeof value=="boolean",default:!0,tag:"tag:yaml.org,2002:bool",test:/^true$|^false$/,resolve:str=>str==="true",stringify:stringifyJSON},{identify:intIdentify,default:!0,tag:"tag:yaml.org,2002:int",test:/^-?(?:0|[1-9][0-9]*)$/,resolve:(str,_onError,{intAsBigInt})=>intAsBigInt?BigInt(str):parseInt(str,10),stringify:({value})=>intIdentify(value)?value.toString():JSON.stringify(value)},{identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",test:/^-?(?:0|[1-9][0-9]*)(?:\.[0-9]*)?(?:[eE][-+]?[0-9]+)?$/,resolve:str=>parseFloat(str),stringify:stringifyJSON}],jsonError={default:!0,tag:"",test:/^/,resolve(str,onError){return onError(`Unresolved plain scalar ${JSON.stringify(str)}`),str}},schema17=[map.map,seq.seq].concat(jsonScalars,jsonError);exports2.schema=schema17}});var require_binary=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/binary.js"(exports2){"use strict";var node_buffer=require("buffer"),Scalar=require_Scalar(),stringifyString=require_stringifyString(),binary={identify:value=>value instanceof Uint8Array,default:!1,tag:"tag:yaml.org,2002:binary",resolve(src,onError){if(typeof node_buffer.Buffer=="function")return node_buffer.Buffer.from(src,"base64");if(typeof atob=="function"){let str=atob(src.replace(/[\n\r]/g,"")),buffer=new Uint8Array(str.length);for(let i=0;i<str.length;++i)buffer[i]=str.charCodeAt(i);return buffer}else return onError("This environment does not support reading binary tags; either Buffer or atob is required"),src},stringify({comment,type,value},ctx,onComment,onChompKeep){if(!value)return"";let buf=value,str;if(typeof node_buffer.Buffer=="function")str=buf instanceof node_buffer.Buffer?buf.toString("base64"):node_buffer.Buffer.from(buf.buffer).toString("base64");else if(typeof btoa=="function"){let s="";for(let i=0;i<buf.length;++i)s+=String.fromCharCode(buf[i]);str=btoa(s)}else throw new Error("This environment does not support writing binary tags; either Buffer or btoa is required");if(type??(type=Scalar.Scalar.BLOCK_LITERAL),type!==Scalar.Scalar.QUOTE_DOUBLE){let lineWidth=Math.max(ctx.options.lineWidth-ctx.indent.length,ctx.options.minContentWidth),n=Math.ceil(str.length/lineWidth),lines=new Array(n);for(let i=0,o=0;i<n;++i,o+=lineWidth)lines[i]=str.substr(o,lineWidth);str=lines.join(type===Scalar.Scalar.BLOCK_LITERAL?`
`:" ")}return stringifyString.stringifyString({comment,type,value:str},ctx,onComment,onChompKeep)}};exports2.binary=binary}});var require_pairs=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/pairs.js"(exports2){"use strict";var identity=require_identity(),Pair=require_Pair(),Scalar=require_Scalar(),YAMLSeq=require_YAMLSeq();function resolvePairs(seq,onError){if(identity.isSeq(seq))for(let i=0;i<seq.items.length;++i){let item=seq.items[i];if(!identity.isPair(item)){if(identity.isMap(item)){item.items.length>1&&onError("Each pair must have its own sequence indicator");let pair=item.items[0]||new Pair.Pair(new Scalar.Scalar(null));if(item.commentBefore&&(pair.key.commentBefore=pair.key.commentBefore?`${item.commentBefore}
${pair.key.commentBefore}`:item.commentBefore),item.comment){let cn=pair.value??pair.key;cn.comment=cn.comment?`${item.comment}
${cn.comment}`:item.comment}item=pair}seq.items[i]=identity.isPair(item)?item:new Pair.Pair(item)}}else onError("Expected a sequence for this tag");return seq}function createPairs(schema17,iterable,ctx){let{replacer}=ctx,pairs2=new YAMLSeq.YAMLSeq(schema17);pairs2.tag="tag:yaml.org,2002:pairs";let i=0;if(iterable&&Symbol.iterator in Object(iterable))for(let it of iterable){typeof replacer=="function"&&(it=replacer.call(iterable,String(i++),it));let key2,value;if(Array.isArray(it))if(it.length===2)key2=it[0],value=it[1];else throw new TypeError(`Expected [key, value] tuple: ${it}`);else if(it&&it instanceof Object){let keys2=Object.keys(it);if(keys2.length===1)key2=keys2[0],value=it[key2];else throw new TypeError(`Expected tuple with one key, not ${keys2.length} keys`)}else key2=it;pairs2.items.push(Pair.createPair(key2,value,ctx))}return pairs2}var pairs={collection:"seq",default:!1,tag:"tag:yaml.org,2002:pairs",resolve:resolvePairs,createNode:createPairs};exports2.createPairs=createPairs;exports2.pairs=pairs;exports2.resolvePairs=resolvePairs}});var require_omap=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/omap.js"(exports2){"use strict";var identity=require_identity(),toJS=require_toJS(),YAMLMap=require_YAMLMap(),YAMLSeq=require_YAMLSeq(),pairs=require_pairs(),YAMLOMap=class _YAMLOMap extends YAMLSeq.YAMLSeq{constructor(){super(),this.add=YAMLMap.YAMLMap.prototype.add.bind(this),this.delete=YAMLMap.YAMLMap.prototype.delete.bind(this),this.get=YAMLMap.YAMLMap.prototype.get.bind(this),this.has=YAMLMap.YAMLMap.prototype.has.bind(this),this.set=YAMLMap.YAMLMap.prototype.set.bind(this),this.tag=_YAMLOMap.tag}toJSON(_,ctx){if(!ctx)return super.toJSON(_);let map=new Map;ctx?.onCreate&&ctx.onCreate(map);for(let pair of this.items){let key2,value;if(identity.isPair(pair)?(key2=toJS.toJS(pair.key,"",ctx),value=toJS.toJS(pair.value,key2,ctx)):key2=toJS.toJS(pair,"",ctx),map.has(key2))throw new Error("Ordered maps must not include duplicate keys");map.set(key2,value)}return map}static from(schema17,iterable,ctx){let pairs$1=pairs.createPairs(schema17,iterable,ctx),omap2=new this;return omap2.items=pairs$1.items,omap2}};YAMLOMap.tag="tag:yaml.org,2002:omap";var omap={collection:"seq",identify:value=>value instanceof Map,nodeClass:YAMLOMap,default:!1,tag:"tag:yaml.org,2002:omap",resolve(seq,onError){let pairs$1=pairs.resolvePairs(seq,onError),seenKeys=[];for(let{key:key2}of pairs$1.items)identity.isScalar(key2)&&(seenKeys.includes(key2.value)?onError(`Ordered maps must not include duplicate keys: ${key2.value}`):seenKeys.push(key2.value));return Object.assign(new YAMLOMap,pairs$1)},createNode:(schema17,iterable,ctx)=>YAMLOMap.from(schema17,iterable,ctx)};exports2.YAMLOMap=YAMLOMap;exports2.omap=omap}});var require_bool2=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/bool.js"(exports2){"use strict";var Scalar=require_Scalar();function boolStringify({value,source},ctx){return source&&(value?trueTag:falseTag).test.test(source)?source:value?ctx.options.trueStr:ctx.options.falseStr}var trueTag={identify:value=>value===!0,default:!0,tag:"tag:yaml.org,2002:bool",test:/^(?:Y|y|[Yy]es|YES|[Tt]rue|TRUE|[Oo]n|ON)$/,resolve:()=>new Scalar.Scalar(!0),stringify:boolStringify},falseTag={identify:value=>value===!1,default:!0,tag:"tag:yaml.org,2002:bool",test:/^(?:N|n|[Nn]o|NO|[Ff]alse|FALSE|[Oo]ff|OFF)$/,resolve:()=>new Scalar.Scalar(!1),stringify:boolStringify};exports2.falseTag=falseTag;exports2.trueTag=trueTag}});var require_float2=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/float.js"(exports2){"use strict";var Scalar=require_Scalar(),stringifyNumber=require_stringifyNumber(),floatNaN={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",test:/^(?:[-+]?\.(?:inf|Inf|INF)|\.nan|\.NaN|\.NAN)$/,resolve:str=>str.slice(-3).toLowerCase()==="nan"?NaN:str[0]==="-"?Number.NEGATIVE_INFINITY:Number.POSITIVE_INFINITY,stringify:stringifyNumber.stringifyNumber},floatExp={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",format:"EXP",test:/^[-+]?(?:[0-9][0-9_]*)?(?:\.[0-9_]*)?[eE][-+]?[0-9]+$/,resolve:str=>parseFloat(str.replace(/_/g,"")),stringify(node3){let num=Number(node3.value);return isFinite(num)?num.toExponential():stringifyNumber.stringifyNumber(node3)}},float2={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",test:/^[-+]?(?:[0-9][0-9_]*)?\.[0-9_]*$/,resolve(str){let node3=new Scalar.Scalar(parseFloat(str.replace(/_/g,""))),dot=str.indexOf(".");if(dot!==-1){let f=str.substring(dot+1).replace(/_/g,"");f[f.length-1]==="0"&&(node3.minFractionDigits=f.length)}return node3},stringify:stringifyNumber.stringifyNumber};exports2.float=float2;exports2.floatExp=floatExp;exports2.floatNaN=floatNaN}});var require_int2=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/int.js"(exports2){"use strict";var stringifyNumber=require_stringifyNumber(),intIdentify=value=>typeof value=="bigint"||Number.isInteger(value);function intResolve(str,offset,radix,{intAsBigInt}){let sign=str[0];if((sign==="-"||sign==="+")&&(offset+=1),str=str.substring(offset).replace(/_/g,""),intAsBigInt){switch(radix){case 2:str=`0b${str}`;break;case 8:str=`0o${str}`;break;case 16:str=`0x${str}`;break}let n2=BigInt(str);return sign==="-"?BigInt(-1)*n2:n2}let n=parseInt(str,radix);return sign==="-"?-1*n:n}function intStringify(node3,radix,prefix){let{value}=node3;if(intIdentify(value)){let str=value.toString(radix);return value<0?"-"+prefix+str.substr(1):prefix+str}return stringifyNumber.stringifyNumber(node3)}var intBin={identify:intIdentify,default:!0,tag:"tag:yaml.org,2002:int",format:"BIN",test:/^[-+]?0b[0-1_]+$/,resolve:(str,_onError,opt)=>intResolve(str,2,2,opt),stringify:node3=>intStringify(node3,2,"0b")},intOct={identify:intIdentify,default:!0,tag:"tag:yaml.org,2002:int",format:"OCT",test:/^[-+]?0[0-7_]+$/,resolve:(str,_onError,opt)=>intResolve(str,1,8,opt),stringify:node3=>intStringify(node3,8,"0")},int2={identify:intIdentify,default:!0,tag:"tag:yaml.org,2002:int",test:/^[-+]?[0-9][0-9_]*$/,resolve:(str,_onError,opt)=>intResolve(str,0,10,opt),stringify:stringifyNumber.stringifyNumber},intHex={identify:intIdentify,default:!0,tag:"tag:yaml.org,2002:int",format:"HEX",test:/^[-+]?0x[0-9a-fA-F_]+$/,resolve:(str,_onError,opt)=>intResolve(str,2,16,opt),stringify:node3=>intStringify(node3,16,"0x")};exports2.int=int2;exports2.intBin=intBin;exports2.intHex=intHex;exports2.intOct=intOct}});var require_set=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/set.js"(exports2){"use strict";var identity=require_identity(),Pair=require_Pair(),YAMLMap=require_YAMLMap(),YAMLSet=class _YAMLSet extends YAMLMap.YAMLMap{constructor(schema17){super(schema17),this.tag=_YAMLSet.tag}add(key2){let pair;identity.isPair(key2)?pair=key2:key2&&typeof key2=="object"&&"key"in key2&&"value"in key2&&key2.value===null?pair=new Pair.Pair(key2.key,null):pair=new Pair.Pair(key2,null),YAMLMap.findPair(this.items,pair.key)||this.items.push(pair)}get(key2,keepPair){let pair=YAMLMap.findPair(this.items,key2);return!keepPair&&identity.isPair(pair)?identity.isScalar(pair.key)?pair.key.value:pair.key:pair}set(key2,value){if(typeof value!="boolean")throw new Error(`Expected boolean value for set(key, value) in a YAML set, not ${typeof value}`);let prev=YAMLMap.findPair(this.items,key2);prev&&!value?this.items.splice(this.items.indexOf(prev),1):!prev&&value&&this.items.push(new Pair.Pair(key2))}toJSON(_,ctx){return super.toJSON(_,ctx,Set)}toString(ctx,onComment,onChompKeep){if(!ctx)return JSON.stringify(this);if(this.hasAllNullValues(!0))return super.toString(Object.assign({},ctx,{allNullValues:!0}),onComment,onChompKeep);throw new Error("Set items must all have null values")}static from(schema17,iterable,ctx){let{replacer}=ctx,set2=new this(schema17);if(iterable&&Symbol.iterator in Object(iterable))for(let value of iterable)typeof replacer=="function"&&(value=replacer.call(iterable,value,value)),set2.items.push(Pair.createPair(value,null,ctx));return set2}};YAMLSet.tag="tag:yaml.org,2002:set";var set={collection:"map",identify:value=>value instanceof Set,nodeClass:YAMLSet,default:!1,tag:"tag:yaml.org,2002:set",createNode:(schema17,iterable,ctx)=>YAMLSet.from(schema17,iterable,ctx),resolve(map,onError){if(identity.isMap(map)){if(map.hasAllNullValues(!0))return Object.assign(new YAMLSet,map);onError("Set items must all have null values")}else onError("Expected a mapping for this tag");return map}};exports2.YAMLSet=YAMLSet;exports2.set=set}});var require_timestamp=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/timestamp.js"(exports2){"use strict";var stringifyNumber=require_stringifyNumber();function parseSexagesimal(str,asBigInt){let sign=str[0],parts2=sign==="-"||sign==="+"?str.substring(1):str,num=n=>asBigInt?BigInt(n):Number(n),res=parts2.replace(/_/g,"").split(":").reduce((res2,p)=>res2*num(60)+num(p),num(0));return sign==="-"?num(-1)*res:res}function stringifySexagesimal(node3){let{value}=node3,num=n=>n;if(typeof value=="bigint")num=n=>BigInt(n);else if(isNaN(value)||!isFinite(value))return stringifyNumber.stringifyNumber(node3);let sign="";value<0&&(sign="-",value*=num(-1));let _60=num(60),parts2=[value%_60];return value<60?parts2.unshift(0):(value=(value-parts2[0])/_60,parts2.unshift(value%_60),value>=60&&(value=(value-parts2[0])/_60,parts2.unshift(value))),sign+parts2.map(n=>String(n).padStart(2,"0")).join(":").replace(/000000\d*$/,"")}var intTime={identify:value=>typeof value=="bigint"||Number.isInteger(value),default:!0,tag:"tag:yaml.org,2002:int",format:"TIME",test:/^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+$/,resolve:(str,_onError,{intAsBigInt})=>parseSexagesimal(str,intAsBigInt),stringify:stringifySexagesimal},floatTime={identify:value=>typeof value=="number",default:!0,tag:"tag:yaml.org,2002:float",format:"TIME",test:/^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+\.[0-9_]*$/,resolve:str=>parseSexagesimal(str,!1),stringify:stringifySexagesimal},timestamp={identify:value=>value instanceof Date,default:!0,tag:"tag:yaml.org,2002:timestamp",test:RegExp("^([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})(?:(?:t|T|[ \\t]+)([0-9]{1,2}):([0-9]{1,2}):([0-9]{1,2}(\\.[0-9]+)?)(?:[ \\t]*(Z|[-+][012]?[0-9](?::[0-9]{2})?))?)?$"),resolve(str){let match=str.match(timestamp.test);if(!match)throw new Error("!!timestamp expects a date, starting with yyyy-mm-dd");let[,year,month,day,hour,minute,second]=match.map(Number),millisec=match[7]?Number((match[7]+"00").substr(1,3)):0,date2=Date.UTC(year,month-1,day,hour||0,minute||0,second||0,millisec),tz=match[8];if(tz&&tz!=="Z"){let d=parseSexagesimal(tz,!1);Math.abs(d)<30&&(d*=60),date2-=6e4*d}return new Date(date2)},stringify:({value})=>value?.toISOString().replace(/(T00:00:00)?\.000Z$/,"")??""};exports2.floatTime=floatTime;exports2.intTime=intTime;exports2.timestamp=timestamp}});var require_schema3=__commonJS({"node_modules/yaml/dist/schema/yaml-1.1/schema.js"(exports2){"use strict";var map=require_map(),_null3=require_null(),seq=require_seq(),string3=require_string(),binary=require_binary(),bool=require_bool2(),float2=require_float2(),int2=require_int2(),merge2=require_merge(),omap=require_omap(),pairs=require_pairs(),set=require_set(),timestamp=require_timestamp(),schema17=[map.map,seq.seq,string3.string,_null3.nullTag,bool.trueTag,bool.falseTag,int2.intBin,int2.intOct,int2.int,int2.intHex,float2.floatNaN,float2.floatExp,float2.float,binary.binary,merge2.merge,omap.omap,pairs.pairs,set.set,timestamp.intTime,timestamp.floatTime,timestamp.timestamp];exports2.schema=schema17}});var require_tags=__commonJS({"node_modules/yaml/dist/schema/tags.js"(exports2){"use strict";var map=require_map(),_null3=require_null(),seq=require_seq(),string3=require_string(),bool=require_bool(),float2=require_float(),int2=require_int(),schema17=require_schema(),schema$1=require_schema2(),binary=require_binary(),merge2=require_merge(),omap=require_omap(),pairs=require_pairs(),schema$2=require_schema3(),set=require_set(),timestamp=require_timestamp(),schemas=new Map([["core",schema17.schema],["failsafe",[map.map,seq.seq,string3.string]],["json",schema$1.schema],["yaml11",schema$2.schema],["yaml-1.1",schema$2.schema]]),tagsByName={binary:binary.binary,bool:bool.boolTag,float:float2.float,floatExp:float2.floatExp,floatNaN:float2.floatNaN,floatTime:timestamp.floatTime,int:int2.int,intHex:int2.intHex,intOct:int2.intOct,intTime:timestamp.intTime,map:map.map,merge:merge2.merge,null:_null3.nullTag,omap:omap.omap,pairs:pairs.pairs,seq:seq.seq,set:set.set,timestamp:timestamp.timestamp},coreKnownTags={"tag:yaml.org,2002:binary":binary.binary,"tag:yaml.org,2002:merge":merge2.merge,"tag:yaml.org,2002:omap":omap.omap,"tag:yaml.org,2002:pairs":pairs.pairs,"tag:yaml.org,2002:set":set.set,"tag:yaml.org,2002:timestamp":timestamp.timestamp};function getTags(customTags,schemaName,addMergeTag){let schemaTags=schemas.get(schemaName);if(schemaTags&&!customTags)return addMergeTag&&!schemaTags.includes(merge2.merge)?schemaTags.concat(merge2.merge):schemaTags.slice();let tags=schemaTags;if(!tags)if(Array.isArray(customTags))tags=[];else{let keys2=Array.from(schemas.keys()).filter(key2=>key2!=="yaml11").map(key2=>JSON.stringify(key2)).join(", ");throw new Error(`Unknown schema "${schemaName}"; use one of ${keys2} or define customTags array`)}if(Array.isArray(customTags))for(let tag of customTags)tags=tags.concat(tag);else typeof customTags=="function"&&(tags=customTags(tags.slice()));return addMergeTag&&(tags=tags.concat(merge2.merge)),tags.reduce((tags2,tag)=>{let tagObj=typeof tag=="string"?tagsByName[tag]:tag;if(!tagObj){let tagName=JSON.stringify(tag),keys2=Object.keys(tagsByName).map(key2=>JSON.stringify(key2)).join(", ");throw new Error(`Unknown custom tag ${tagName}; use one of ${keys2}`)}return tags2.includes(tagObj)||tags2.push(tagObj),tags2},[])}exports2.coreKnownTags=coreKnownTags;exports2.getTags=getTags}});var require_Schema=__commonJS({"node_modules/yaml/dist/schema/Schema.js"(exports2){"use strict";var identity=require_identity(),map=require_map(),seq=require_seq(),string3=require_string(),tags=require_tags(),sortMapEntriesByKey=(a,b)=>a.key<b.key?-1:a.key>b.key?1:0,Schema=class _Schema{constructor({compat,customTags,merge:merge2,resolveKnownTags,schema:schema17,sortMapEntries,toStringDefaults}){this.compat=Array.isArray(compat)?tags.getTags(compat,"compat"):compat?tags.getTags(null,compat):null,this.name=typeof schema17=="string"&&schema17||"core",this.knownTags=resolveKnownTags?tags.coreKnownTags:{},this.tags=tags.getTags(customTags,this.name,merge2),this.toStringOptions=toStringDefaults??null,Object.defineProperty(this,identity.MAP,{value:map.map}),Object.defineProperty(this,identity.SCALAR,{value:string3.string}),Object.defineProperty(this,identity.SEQ,{value:seq.seq}),this.sortMapEntries=typeof sortMapEntries=="function"?sortMapEntries:sortMapEntries===!0?sortMapEntriesByKey:null}clone(){let copy=Object.create(_Schema.prototype,Object.getOwnPropertyDescriptors(this));return copy.tags=this.tags.slice(),copy}};exports2.Schema=Schema}});var require_stringifyDocument=__commonJS({"node_modules/yaml/dist/stringify/stringifyDocument.js"(exports2){"use strict";var identity=require_identity(),stringify=require_stringify(),stringifyComment=require_stringifyComment();function stringifyDocument(doc,options3){let lines=[],hasDirectives=options3.directives===!0;if(options3.directives!==!1&&doc.directives){let dir=doc.directives.toString(doc);dir?(lines.push(dir),hasDirectives=!0):doc.directives.docStart&&(hasDirectives=!0)}hasDirectives&&lines.push("---");let ctx=stringify.createStringifyContext(doc,options3),{commentString}=ctx.options;if(doc.commentBefore){lines.length!==1&&lines.unshift("");let cs=commentString(doc.commentBefore);lines.unshift(stringifyComment.indentComment(cs,""))}let chompKeep=!1,contentComment=null;if(doc.contents){if(identity.isNode(doc.contents)){if(doc.contents.spaceBefore&&hasDirectives&&lines.push(""),doc.contents.commentBefore){let cs=commentString(doc.contents.commentBefore);lines.push(stringifyComment.indentComment(cs,""))}ctx.forceBlockIndent=!!doc.comment,contentComment=doc.contents.comment}let onChompKeep=contentComment?void 0:()=>chompKeep=!0,body=stringify.stringify(doc.contents,ctx,()=>contentComment=null,onChompKeep);contentComment&&(body+=stringifyComment.lineComment(body,"",commentString(contentComment))),(body[0]==="|"||body[0]===">")&&lines[lines.length-1]==="---"?lines[lines.length-1]=`--- ${body}`:lines.push(body)}else lines.push(stringify.stringify(doc.contents,ctx));if(doc.directives?.docEnd)if(doc.comment){let cs=commentString(doc.comment);cs.includes(`
`)?(lines.push("..."),lines.push(stringifyComment.indentComment(cs,""))):lines.push(`... ${cs}`)}else lines.push("...");else{let dc=doc.comment;dc&&chompKeep&&(dc=dc.replace(/^\n+/,"")),dc&&((!chompKeep||contentComment)&&lines[lines.length-1]!==""&&lines.push(""),lines.push(stringifyComment.indentComment(commentString(dc),"")))}return lines.join(`
`)+`
`}exports2.stringifyDocument=stringifyDocument}});var require_Document=__commonJS({"node_modules/yaml/dist/doc/Document.js"(exports2){"use strict";var Alias=require_Alias(),Collection=require_Collection(),identity=require_identity(),Pair=require_Pair(),toJS=require_toJS(),Schema=require_Schema(),stringifyDocument=require_stringifyDocument(),anchors=require_anchors(),applyReviver=require_applyReviver(),createNode=require_createNode(),directives=require_directives(),Document=class _Document{constructor(value,replacer,options3){this.commentBefore=null,this.comment=null,this.errors=[],this.warnings=[],Object.defineProperty(this,identity.NODE_TYPE,{value:identity.DOC});let _replacer=null;typeof replacer=="function"||Array.isArray(replacer)?_replacer=replacer:options3===void 0&&replacer&&(options3=replacer,replacer=void 0);let opt=Object.assign({intAsBigInt:!1,keepSourceTokens:!1,logLevel:"warn",prettyErrors:!0,strict:!0,stringKeys:!1,uniqueKeys:!0,version:"1.2"},options3);this.options=opt;let{version:version2}=opt;options3?._directives?(this.directives=options3._directives.atDocument(),this.directives.yaml.explicit&&(version2=this.directives.yaml.version)):this.directives=new directives.Directives({version:version2}),this.setSchema(version2,options3),this.contents=value===void 0?null:this.createNode(value,_replacer,options3)}clone(){let copy=Object.create(_Document.prototype,{[identity.NODE_TYPE]:{value:identity.DOC}});return copy.commentBefore=this.commentBefore,copy.comment=this.comment,copy.errors=this.errors.slice(),copy.warnings=this.warnings.slice(),copy.options=Object.assign({},this.options),this.directives&&(copy.directives=this.directives.clone()),copy.schema=this.schema.clone(),copy.contents=identity.isNode(this.contents)?this.contents.clone(copy.schema):this.contents,this.range&&(copy.range=this.range.slice()),copy}add(value){assertCollection(this.contents)&&this.contents.add(value)}addIn(path,value){assertCollection(this.contents)&&this.contents.addIn(path,value)}createAlias(node3,name7){if(!node3.anchor){let prev=anchors.anchorNames(this);node3.anchor=!name7||prev.has(name7)?anchors.findNewAnchor(name7||"a",prev):name7}return new Alias.Alias(node3.anchor)}createNode(value,replacer,options3){let _replacer;if(typeof replacer=="function")value=replacer.call({"":value},"",value),_replacer=replacer;else if(Array.isArray(replacer)){let keyToStr=v=>typeof v=="number"||v instanceof String||v instanceof Number,asStr=replacer.filter(keyToStr).map(String);asStr.length>0&&(replacer=replacer.concat(asStr)),_replacer=replacer}else options3===void 0&&replacer&&(options3=replacer,replacer=void 0);let{aliasDuplicateObjects,anchorPrefix,flow,keepUndefined,onTagObj,tag}=options3??{},{onAnchor,setAnchors,sourceObjects}=anchors.createNodeAnchors(this,anchorPrefix||"a"),ctx={aliasDuplicateObjects:aliasDuplicateObjects??!0,keepUndefined:keepUndefined??!1,onAnchor,onTagObj,replacer:_replacer,schema:this.schema,sourceObjects},node3=createNode.createNode(value,tag,ctx);return flow&&identity.isCollection(node3)&&(node3.flow=!0),setAnchors(),node3}createPair(key2,value,options3={}){let k=this.createNode(key2,null,options3),v=this.createNode(value,null,options3);return new Pair.Pair(k,v)}delete(key2){return assertCollection(this.contents)?this.contents.delete(key2):!1}deleteIn(path){return Collection.isEmptyPath(path)?this.contents==null?!1:(this.contents=null,!0):assertCollection(this.contents)?this.contents.deleteIn(path):!1}get(key2,keepScalar){return identity.isCollection(this.contents)?this.contents.get(key2,keepScalar):void 0}getIn(path,keepScalar){return Collection.isEmptyPath(path)?!keepScalar&&identity.isScalar(this.contents)?this.contents.value:this.contents:identity.isCollection(this.contents)?this.contents.getIn(path,keepScalar):void 0}has(key2){return identity.isCollection(this.contents)?this.contents.has(key2):!1}hasIn(path){return Collection.isEmptyPath(path)?this.contents!==void 0:identity.isCollection(this.contents)?this.contents.hasIn(path):!1}set(key2,value){this.contents==null?this.contents=Collection.collectionFromPath(this.schema,[key2],value):assertCollection(this.contents)&&this.contents.set(key2,value)}setIn(path,value){Collection.isEmptyPath(path)?this.contents=value:this.contents==null?this.contents=Collection.collectionFromPath(this.schema,Array.from(path),value):assertCollection(this.contents)&&this.contents.setIn(path,value)}setSchema(version2,options3={}){typeof version2=="number"&&(version2=String(version2));let opt;switch(version2){case"1.1":this.directives?this.directives.yaml.version="1.1":this.directives=new directives.Directives({version:"1.1"}),opt={resolveKnownTags:!1,schema:"yaml-1.1"};break;case"1.2":case"next":this.directives?this.directives.yaml.version=version2:this.directives=new directives.Directives({version:version2}),opt={resolveKnownTags:!0,schema:"core"};break;case null:this.directives&&delete this.directives,opt=null;break;default:{let sv=JSON.stringify(version2);throw new Error(`Expected '1.1', '1.2' or null as first argument, but found: ${sv}`)}}if(options3.schema instanceof Object)this.schema=options3.schema;else if(opt)this.schema=new Schema.Schema(Object.assign(opt,options3));else throw new Error("With a null YAML version, the { schema: Schema } option is required")}toJS({json,jsonArg,mapAsMap,maxAliasCount,onAnchor,reviver}={}){let ctx={anchors:new Map,doc:this,keep:!json,mapAsMap:mapAsMap===!0,mapKeyWarned:!1,maxAliasCount:typeof maxAliasCount=="number"?maxAliasCount:100},res=toJS.toJS(this.contents,jsonArg??"",ctx);if(typeof onAnchor=="function")for(let{count,res:res2}of ctx.anchors.values())onAnchor(res2,count);return typeof reviver=="function"?applyReviver.applyReviver(reviver,{"":res},"",res):res}toJSON(jsonArg,onAnchor){return this.toJS({json:!0,jsonArg,mapAsMap:!1,onAnchor})}toString(options3={}){if(this.errors.length>0)throw new Error("Document with errors cannot be stringified");if("indent"in options3&&(!Number.isInteger(options3.indent)||Number(options3.indent)<=0)){let s=JSON.stringify(options3.indent);throw new Error(`"indent" option must be a positive integer, not ${s}`)}return stringifyDocument.stringifyDocument(this,options3)}};function assertCollection(contents){if(identity.isCollection(contents))return!0;throw new Error("Expected a YAML collection as document contents")}exports2.Document=Document}});var require_errors=__commonJS({"node_modules/yaml/dist/errors.js"(exports2){"use strict";var YAMLError=class extends Error{constructor(name7,pos,code,message){super(),this.name=name7,this.code=code,this.message=message,this.pos=pos}},YAMLParseError=class extends YAMLError{constructor(pos,code,message){super("YAMLParseError",pos,code,message)}},YAMLWarning=class extends YAMLError{constructor(pos,code,message){super("YAMLWarning",pos,code,message)}},prettifyError2=(src,lc)=>error2=>{if(error2.pos[0]===-1)return;error2.linePos=error2.pos.map(pos=>lc.linePos(pos));let{line:line2,col}=error2.linePos[0];error2.message+=` at line ${line2}, column ${col}`;let ci=col-1,lineStr=src.substring(lc.lineStarts[line2-1],lc.lineStarts[line2]).replace(/[\n\r]+$/,"");if(ci>=60&&lineStr.length>80){let trimStart=Math.min(ci-39,lineStr.length-79);lineStr="\u2026"+lineStr.substring(trimStart),ci-=trimStart-1}if(lineStr.length>80&&(lineStr=lineStr.substring(0,79)+"\u2026"),line2>1&&/^ *$/.test(lineStr.substring(0,ci))){let prev=src.substring(lc.lineStarts[line2-2],lc.lineStarts[line2-1]);prev.length>80&&(prev=prev.substring(0,79)+`\u2026
`),lineStr=prev+lineStr}if(/[^ ]/.test(lineStr)){let count=1,end=error2.linePos[1];end?.line===line2&&end.col>col&&(count=Math.max(1,Math.min(end.col-col,80-ci)));let pointer=" ".repeat(ci)+"^".repeat(count);error2.message+=`:

${lineStr}
${pointer}
`}};exports2.YAMLError=YAMLError;exports2.YAMLParseError=YAMLParseError;exports2.YAMLWarning=YAMLWarning;exports2.prettifyError=prettifyError2}});var require_resolve_props=__commonJS({"node_modules/yaml/dist/compose/resolve-props.js"(exports2){"use strict";function resolveProps(tokens,{flow,indicator,next,offset,onError,parentIndent,startOnNewline}){let spaceBefore=!1,atNewline=startOnNewline,hasSpace=startOnNewline,comment="",commentSep="",hasNewline=!1,reqSpace=!1,tab=null,anchor2=null,tag=null,newlineAfterProp=null,comma=null,found2=null,start=null;for(let token of tokens)switch(reqSpace&&(token.type!=="space"&&token.type!=="newline"&&token.type!=="comma"&&onError(token.offset,"MISSING_CHAR","Tags and anchors must be separated from the next token by white space"),reqSpace=!1),tab&&(atNewline&&token.type!=="comment"&&token.type!=="newline"&&onError(tab,"TAB_AS_INDENT","Tabs are not allowed as indentation"),tab=null),token.type){case"space":!flow&&(indicator!=="doc-start"||next?.type!=="flow-collection")&&token.source.includes("	")&&(tab=token),hasSpace=!0;break;case"comment":{hasSpace||onError(token,"MISSING_CHAR","Comments must be separated from other tokens by white space characters");let cb=token.source.substring(1)||" ";comment?comment+=commentSep+cb:comment=cb,commentSep="",atNewline=!1;break}case"newline":atNewline?comment?comment+=token.source:(!found2||indicator!=="seq-item-ind")&&(spaceBefore=!0):commentSep+=token.source,atNewline=!0,hasNewline=!0,(anchor2||tag)&&(newlineAfterProp=token),hasSpace=!0;break;case"anchor":anchor2&&onError(token,"MULTIPLE_ANCHORS","A node can have at most one anchor"),token.source.endsWith(":")&&onError(token.offset+token.source.length-1,"BAD_ALIAS","Anchor ending in : is ambiguous",!0),anchor2=token,start??(start=token.offset),atNewline=!1,hasSpace=!1,reqSpace=!0;break;case"tag":{tag&&onError(token,"MULTIPLE_TAGS","A node can have at most one tag"),tag=token,start??(start=token.offset),atNewline=!1,hasSpace=!1,reqSpace=!0;break}case indicator:(anchor2||tag)&&onError(token,"BAD_PROP_ORDER",`Anchors and tags must be after the ${token.source} indicator`),found2&&onError(token,"UNEXPECTED_TOKEN",`Unexpected ${token.source} in ${flow??"collection"}`),found2=token,atNewline=indicator==="seq-item-ind"||indicator==="explicit-key-ind",hasSpace=!1;break;case"comma":if(flow){comma&&onError(token,"UNEXPECTED_TOKEN",`Unexpected , in ${flow}`),comma=token,atNewline=!1,hasSpace=!1;break}default:onError(token,"UNEXPECTED_TOKEN",`Unexpected ${token.type} token`),atNewline=!1,hasSpace=!1}let last2=tokens[tokens.length-1],end=last2?last2.offset+last2.source.length:offset;return reqSpace&&next&&next.type!=="space"&&next.type!=="newline"&&next.type!=="comma"&&(next.type!=="scalar"||next.source!=="")&&onError(next.offset,"MISSING_CHAR","Tags and anchors must be separated from the next token by white space"),tab&&(atNewline&&tab.indent<=parentIndent||next?.type==="block-map"||next?.type==="block-seq")&&onError(tab,"TAB_AS_INDENT","Tabs are not allowed as indentation"),{comma,found:found2,spaceBefore,comment,hasNewline,anchor:anchor2,tag,newlineAfterProp,end,start:start??end}}exports2.resolveProps=resolveProps}});var require_util_contains_newline=__commonJS({"node_modules/yaml/dist/compose/util-contains-newline.js"(exports2){"use strict";function containsNewline(key2){if(!key2)return null;switch(key2.type){case"alias":case"scalar":case"double-quoted-scalar":case"single-quoted-scalar":if(key2.source.includes(`
`))return!0;if(key2.end){for(let st of key2.end)if(st.type==="newline")return!0}return!1;case"flow-collection":for(let it of key2.items){for(let st of it.start)if(st.type==="newline")return!0;if(it.sep){for(let st of it.sep)if(st.type==="newline")return!0}if(containsNewline(it.key)||containsNewline(it.value))return!0}return!1;default:return!0}}exports2.containsNewline=containsNewline}});var require_util_flow_indent_check=__commonJS({"node_modules/yaml/dist/compose/util-flow-indent-check.js"(exports2){"use strict";var utilContainsNewline=require_util_contains_newline();function flowIndentCheck(indent,fc,onError){if(fc?.type==="flow-collection"){let end=fc.end[0];end.indent===indent&&(end.source==="]"||end.source==="}")&&utilContainsNewline.containsNewline(fc)&&onError(end,"BAD_INDENT","Flow end indicator should be more indented than parent",!0)}}exports2.flowIndentCheck=flowIndentCheck}});var require_util_map_includes=__commonJS({"node_modules/yaml/dist/compose/util-map-includes.js"(exports2){"use strict";var identity=require_identity();function mapIncludes(ctx,items,search){let{uniqueKeys}=ctx.options;if(uniqueKeys===!1)return!1;let isEqual=typeof uniqueKeys=="function"?uniqueKeys:(a,b)=>a===b||identity.isScalar(a)&&identity.isScalar(b)&&a.value===b.value;return items.some(pair=>isEqual(pair.key,search))}exports2.mapIncludes=mapIncludes}});var require_resolve_block_map=__commonJS({"node_modules/yaml/dist/compose/resolve-block-map.js"(exports2){"use strict";var Pair=require_Pair(),YAMLMap=require_YAMLMap(),resolveProps=require_resolve_props(),utilContainsNewline=require_util_contains_newline(),utilFlowIndentCheck=require_util_flow_indent_check(),utilMapIncludes=require_util_map_includes(),startColMsg="All mapping items must start at the same column";function resolveBlockMap({composeNode,composeEmptyNode},ctx,bm,onError,tag){let NodeClass=tag?.nodeClass??YAMLMap.YAMLMap,map=new NodeClass(ctx.schema);ctx.atRoot&&(ctx.atRoot=!1);let offset=bm.offset,commentEnd=null;for(let collItem of bm.items){let{start,key:key2,sep,value}=collItem,keyProps=resolveProps.resolveProps(start,{indicator:"explicit-key-ind",next:key2??sep?.[0],offset,onError,parentIndent:bm.indent,startOnNewline:!0}),implicitKey=!keyProps.found;if(implicitKey){if(key2&&(key2.type==="block-seq"?onError(offset,"BLOCK_AS_IMPLICIT_KEY","A block sequence may not be used as an implicit map key"):"indent"in key2&&key2.indent!==bm.indent&&onError(offset,"BAD_INDENT",startColMsg)),!keyProps.anchor&&!keyProps.tag&&!sep){commentEnd=keyProps.end,keyProps.comment&&(map.comment?map.comment+=`
`+keyProps.comment:map.comment=keyProps.comment);continue}(keyProps.newlineAfterProp||utilContainsNewline.containsNewline(key2))&&onError(key2??start[start.length-1],"MULTILINE_IMPLICIT_KEY","Implicit keys need to be on a single line")}else keyProps.found?.indent!==bm.indent&&onError(offset,"BAD_INDENT",startColMsg);ctx.atKey=!0;let keyStart=keyProps.end,keyNode=key2?composeNode(ctx,key2,keyProps,onError):composeEmptyNode(ctx,keyStart,start,null,keyProps,onError);ctx.schema.compat&&utilFlowIndentCheck.flowIndentCheck(bm.indent,key2,onError),ctx.atKey=!1,utilMapIncludes.mapIncludes(ctx,map.items,keyNode)&&onError(keyStart,"DUPLICATE_KEY","Map keys must be unique");let valueProps=resolveProps.resolveProps(sep??[],{indicator:"map-value-ind",next:value,offset:keyNode.range[2],onError,parentIndent:bm.indent,startOnNewline:!key2||key2.type==="block-scalar"});if(offset=valueProps.end,valueProps.found){implicitKey&&(value?.type==="block-map"&&!valueProps.hasNewline&&onError(offset,"BLOCK_AS_IMPLICIT_KEY","Nested mappings are not allowed in compact mappings"),ctx.options.strict&&keyProps.start<valueProps.found.offset-1024&&onError(keyNode.range,"KEY_OVER_1024_CHARS","The : indicator must be at most 1024 chars after the start of an implicit block mapping key"));let valueNode=value?composeNode(ctx,value,valueProps,onError):composeEmptyNode(ctx,offset,sep,null,valueProps,onError);ctx.schema.compat&&utilFlowIndentCheck.flowIndentCheck(bm.indent,value,onError),offset=valueNode.range[2];let pair=new Pair.Pair(keyNode,valueNode);ctx.options.keepSourceTokens&&(pair.srcToken=collItem),map.items.push(pair)}else{implicitKey&&onError(keyNode.range,"MISSING_CHAR","Implicit map keys need to be followed by map values"),valueProps.comment&&(keyNode.comment?keyNode.comment+=`
`+valueProps.comment:keyNode.comment=valueProps.comment);let pair=new Pair.Pair(keyNode);ctx.options.keepSourceTokens&&(pair.srcToken=collItem),map.items.push(pair)}}return commentEnd&&commentEnd<offset&&onError(commentEnd,"IMPOSSIBLE","Map comment with trailing content"),map.range=[bm.offset,offset,commentEnd??offset],map}exports2.resolveBlockMap=resolveBlockMap}});var require_resolve_block_seq=__commonJS({"node_modules/yaml/dist/compose/resolve-block-seq.js"(exports2){"use strict";var YAMLSeq=require_YAMLSeq(),resolveProps=require_resolve_props(),utilFlowIndentCheck=require_util_flow_indent_check();function resolveBlockSeq({composeNode,composeEmptyNode},ctx,bs,onError,tag){let NodeClass=tag?.nodeClass??YAMLSeq.YAMLSeq,seq=new NodeClass(ctx.schema);ctx.atRoot&&(ctx.atRoot=!1),ctx.atKey&&(ctx.atKey=!1);let offset=bs.offset,commentEnd=null;for(let{start,value}of bs.items){let props=resolveProps.resolveProps(start,{indicator:"seq-item-ind",next:value,offset,onError,parentIndent:bs.indent,startOnNewline:!0});if(!props.found)if(props.anchor||props.tag||value)value?.type==="block-seq"?onError(props.end,"BAD_INDENT","All sequence items must start at the same column"):onError(offset,"MISSING_CHAR","Sequence item without - indicator");else{commentEnd=props.end,props.comment&&(seq.comment=props.comment);continue}let node3=value?composeNode(ctx,value,props,onError):composeEmptyNode(ctx,props.end,start,null,props,onError);ctx.schema.compat&&utilFlowIndentCheck.flowIndentCheck(bs.indent,value,onError),offset=node3.range[2],seq.items.push(node3)}return seq.range=[bs.offset,offset,commentEnd??offset],seq}exports2.resolveBlockSeq=resolveBlockSeq}});var require_resolve_end=__commonJS({"node_modules/yaml/dist/compose/resolve-end.js"(exports2){"use strict";function resolveEnd(end,offset,reqSpace,onError){let comment="";if(end){let hasSpace=!1,sep="";for(let token of end){let{source,type}=token;switch(type){case"space":hasSpace=!0;break;case"comment":{reqSpace&&!hasSpace&&onError(token,"MISSING_CHAR","Comments must be separated from other tokens by white space characters");let cb=source.substring(1)||" ";comment?comment+=sep+cb:comment=cb,sep="";break}case"newline":comment&&(sep+=source),hasSpace=!0;break;default:onError(token,"UNEXPECTED_TOKEN",`Unexpected ${type} at node end`)}offset+=source.length}}return{comment,offset}}exports2.resolveEnd=resolveEnd}});var require_resolve_flow_collection=__commonJS({"node_modules/yaml/dist/compose/resolve-flow-collection.js"(exports2){"use strict";var identity=require_identity(),Pair=require_Pair(),YAMLMap=require_YAMLMap(),YAMLSeq=require_YAMLSeq(),resolveEnd=require_resolve_end(),resolveProps=require_resolve_props(),utilContainsNewline=require_util_contains_newline(),utilMapIncludes=require_util_map_includes(),blockMsg="Block collections are not allowed within flow collections",isBlock=token=>token&&(token.type==="block-map"||token.type==="block-seq");function resolveFlowCollection({composeNode,composeEmptyNode},ctx,fc,onError,tag){let isMap7=fc.start.source==="{",fcName=isMap7?"flow map":"flow sequence",NodeClass=tag?.nodeClass??(isMap7?YAMLMap.YAMLMap:YAMLSeq.YAMLSeq),coll=new NodeClass(ctx.schema);coll.flow=!0;let atRoot=ctx.atRoot;atRoot&&(ctx.atRoot=!1),ctx.atKey&&(ctx.atKey=!1);let offset=fc.offset+fc.start.source.length;for(let i=0;i<fc.items.length;++i){let collItem=fc.items[i],{start,key:key2,sep,value}=collItem,props=resolveProps.resolveProps(start,{flow:fcName,indicator:"explicit-key-ind",next:key2??sep?.[0],offset,onError,parentIndent:fc.indent,startOnNewline:!1});if(!props.found){if(!props.anchor&&!props.tag&&!sep&&!value){i===0&&props.comma?onError(props.comma,"UNEXPECTED_TOKEN",`Unexpected , in ${fcName}`):i<fc.items.length-1&&onError(props.start,"UNEXPECTED_TOKEN",`Unexpected empty item in ${fcName}`),props.comment&&(coll.comment?coll.comment+=`
`+props.comment:coll.comment=props.comment),offset=props.end;continue}!isMap7&&ctx.options.strict&&utilContainsNewline.containsNewline(key2)&&onError(key2,"MULTILINE_IMPLICIT_KEY","Implicit keys of flow sequence pairs need to be on a single line")}if(i===0)props.comma&&onError(props.comma,"UNEXPECTED_TOKEN",`Unexpected , in ${fcName}`);else if(props.comma||onError(props.start,"MISSING_CHAR",`Missing , between ${fcName} items`),props.comment){let prevItemComment="";loop:for(let st of start)switch(st.type){case"comma":case"space":break;case"comment":prevItemComment=st.source.substring(1);break loop;default:break loop}if(prevItemComment){let prev=coll.items[coll.items.length-1];identity.isPair(prev)&&(prev=prev.value??prev.key),prev.comment?prev.comment+=`
`+prevItemComment:prev.comment=prevItemComment,props.comment=props.comment.substring(prevItemComment.length+1)}}if(!isMap7&&!sep&&!props.found){let valueNode=value?composeNode(ctx,value,props,onError):composeEmptyNode(ctx,props.end,sep,null,props,onError);coll.items.push(valueNode),offset=valueNode.range[2],isBlock(value)&&onError(valueNode.range,"BLOCK_IN_FLOW",blockMsg)}else{ctx.atKey=!0;let keyStart=props.end,keyNode=key2?composeNode(ctx,key2,props,onError):composeEmptyNode(ctx,keyStart,start,null,props,onError);isBlock(key2)&&onError(keyNode.range,"BLOCK_IN_FLOW",blockMsg),ctx.atKey=!1;let valueProps=resolveProps.resolveProps(sep??[],{flow:fcName,indicator:"map-value-ind",next:value,offset:keyNode.range[2],onError,parentIndent:fc.indent,startOnNewline:!1});if(valueProps.found){if(!isMap7&&!props.found&&ctx.options.strict){if(sep)for(let st of sep){if(st===valueProps.found)break;if(st.type==="newline"){onError(st,"MULTILINE_IMPLICIT_KEY","Implicit keys of flow sequence pairs need to be on a single line");break}}props.start<valueProps.found.offset-1024&&onError(valueProps.found,"KEY_OVER_1024_CHARS","The : indicator must be at most 1024 chars after the start of an implicit flow sequence key")}}else value&&("source"in value&&value.source?.[0]===":"?onError(value,"MISSING_CHAR",`Missing space after : in ${fcName}`):onError(valueProps.start,"MISSING_CHAR",`Missing , or : between ${fcName} items`));let valueNode=value?composeNode(ctx,value,valueProps,onError):valueProps.found?composeEmptyNode(ctx,valueProps.end,sep,null,valueProps,onError):null;valueNode?isBlock(value)&&onError(valueNode.range,"BLOCK_IN_FLOW",blockMsg):valueProps.comment&&(keyNode.comment?keyNode.comment+=`
`+valueProps.comment:keyNode.comment=valueProps.comment);let pair=new Pair.Pair(keyNode,valueNode);if(ctx.options.keepSourceTokens&&(pair.srcToken=collItem),isMap7){let map=coll;utilMapIncludes.mapIncludes(ctx,map.items,keyNode)&&onError(keyStart,"DUPLICATE_KEY","Map keys must be unique"),map.items.push(pair)}else{let map=new YAMLMap.YAMLMap(ctx.schema);map.flow=!0,map.items.push(pair);let endRange=(valueNode??keyNode).range;map.range=[keyNode.range[0],endRange[1],endRange[2]],coll.items.push(map)}offset=valueNode?valueNode.range[2]:valueProps.end}}let expectedEnd=isMap7?"}":"]",[ce,...ee]=fc.end,cePos=offset;if(ce?.source===expectedEnd)cePos=ce.offset+ce.source.length;else{let name7=fcName[0].toUpperCase()+fcName.substring(1),msg=atRoot?`${name7} must end with a ${expectedEnd}`:`${name7} in block collection must be sufficiently indented and end with a ${expectedEnd}`;onError(offset,atRoot?"MISSING_CHAR":"BAD_INDENT",msg),ce&&ce.source.length!==1&&ee.unshift(ce)}if(ee.length>0){let end=resolveEnd.resolveEnd(ee,cePos,ctx.options.strict,onError);end.comment&&(coll.comment?coll.comment+=`
`+end.comment:coll.comment=end.comment),coll.range=[fc.offset,cePos,end.offset]}else coll.range=[fc.offset,cePos,cePos];return coll}exports2.resolveFlowCollection=resolveFlowCollection}});var require_compose_collection=__commonJS({"node_modules/yaml/dist/compose/compose-collection.js"(exports2){"use strict";var identity=require_identity(),Scalar=require_Scalar(),YAMLMap=require_YAMLMap(),YAMLSeq=require_YAMLSeq(),resolveBlockMap=require_resolve_block_map(),resolveBlockSeq=require_resolve_block_seq(),resolveFlowCollection=require_resolve_flow_collection();function resolveCollection(CN,ctx,token,onError,tagName,tag){let coll=token.type==="block-map"?resolveBlockMap.resolveBlockMap(CN,ctx,token,onError,tag):token.type==="block-seq"?resolveBlockSeq.resolveBlockSeq(CN,ctx,token,onError,tag):resolveFlowCollection.resolveFlowCollection(CN,ctx,token,onError,tag),Coll=coll.constructor;return tagName==="!"||tagName===Coll.tagName?(coll.tag=Coll.tagName,coll):(tagName&&(coll.tag=tagName),coll)}function composeCollection(CN,ctx,token,props,onError){let tagToken=props.tag,tagName=tagToken?ctx.directives.tagName(tagToken.source,msg=>onError(tagToken,"TAG_RESOLVE_FAILED",msg)):null;if(token.type==="block-seq"){let{anchor:anchor2,newlineAfterProp:nl}=props,lastProp=anchor2&&tagToken?anchor2.offset>tagToken.offset?anchor2:tagToken:anchor2??tagToken;lastProp&&(!nl||nl.offset<lastProp.offset)&&onError(lastProp,"MISSING_CHAR","Missing newline after block sequence props")}let expType=token.type==="block-map"?"map":token.type==="block-seq"?"seq":token.start.source==="{"?"map":"seq";if(!tagToken||!tagName||tagName==="!"||tagName===YAMLMap.YAMLMap.tagName&&expType==="map"||tagName===YAMLSeq.YAMLSeq.tagName&&expType==="seq")return resolveCollection(CN,ctx,token,onError,tagName);let tag=ctx.schema.tags.find(t=>t.tag===tagName&&t.collection===expType);if(!tag){let kt=ctx.schema.knownTags[tagName];if(kt?.collection===expType)ctx.schema.tags.push(Object.assign({},kt,{default:!1})),tag=kt;else return kt?onError(tagToken,"BAD_COLLECTION_TYPE",`${kt.tag} used for ${expType} collection, but expects ${kt.collection??"scalar"}`,!0):onError(tagToken,"TAG_RESOLVE_FAILED",`Unresolved tag: ${tagName}`,!0),resolveCollection(CN,ctx,token,onError,tagName)}let coll=resolveCollection(CN,ctx,token,onError,tagName,tag),res=tag.resolve?.(coll,msg=>onError(tagToken,"TAG_RESOLVE_FAILED",msg),ctx.options)??coll,node3=identity.isNode(res)?res:new Scalar.Scalar(res);return node3.range=coll.range,node3.tag=tagName,tag?.format&&(node3.format=tag.format),node3}exports2.composeCollection=composeCollection}});var require_resolve_block_scalar=__commonJS({"node_modules/yaml/dist/compose/resolve-block-scalar.js"(exports2){"use strict";var Scalar=require_Scalar();function resolveBlockScalar(ctx,scalar,onError){let start=scalar.offset,header=parseBlockScalarHeader(scalar,ctx.options.strict,onError);if(!header)return{value:"",type:null,comment:"",range:[start,start,start]};let type=header.mode===">"?Scalar.Scalar.BLOCK_FOLDED:Scalar.Scalar.BLOCK_LITERAL,lines=scalar.source?splitLines(scalar.source):[],chompStart=lines.length;for(let i=lines.length-1;i>=0;--i){let content=lines[i][1];if(content===""||content==="\r")chompStart=i;else break}if(chompStart===0){let value2=header.chomp==="+"&&lines.length>0?`
`.repeat(Math.max(1,lines.length-1)):"",end2=start+header.length;return scalar.source&&(end2+=scalar.source.length),{value:value2,type,comment:header.comment,range:[start,end2,end2]}}let trimIndent=scalar.indent+header.indent,offset=scalar.offset+header.length,contentStart=0;for(let i=0;i<chompStart;++i){let[indent,content]=lines[i];if(content===""||content==="\r")header.indent===0&&indent.length>trimIndent&&(trimIndent=indent.length);else{indent.length<trimIndent&&onError(offset+indent.length,"MISSING_CHAR","Block scalars with more-indented leading empty lines must use an explicit indentation indicator"),header.indent===0&&(trimIndent=indent.length),contentStart=i,trimIndent===0&&!ctx.atRoot&&onError(offset,"BAD_INDENT","Block scalar values in collections must be indented");break}offset+=indent.length+content.length+1}for(let i=lines.length-1;i>=chompStart;--i)lines[i][0].length>trimIndent&&(chompStart=i+1);let value="",sep="",prevMoreIndented=!1;for(let i=0;i<contentStart;++i)value+=lines[i][0].slice(trimIndent)+`
`;for(let i=contentStart;i<chompStart;++i){let[indent,content]=lines[i];offset+=indent.length+content.length+1;let crlf=content[content.length-1]==="\r";if(crlf&&(content=content.slice(0,-1)),content&&indent.length<trimIndent){let message=`Block scalar lines must not be less indented than their ${header.indent?"explicit indentation indicator":"first line"}`;onError(offset-content.length-(crlf?2:1),"BAD_INDENT",message),indent=""}type===Scalar.Scalar.BLOCK_LITERAL?(value+=sep+indent.slice(trimIndent)+content,sep=`
`):indent.length>trimIndent||content[0]==="	"?(sep===" "?sep=`
`:!prevMoreIndented&&sep===`
`&&(sep=`

`),value+=sep+indent.slice(trimIndent)+content,sep=`
`,prevMoreIndented=!0):content===""?sep===`
`?value+=`
`:sep=`
`:(value+=sep+content,sep=" ",prevMoreIndented=!1)}switch(header.chomp){case"-":break;case"+":for(let i=chompStart;i<lines.length;++i)value+=`
`+lines[i][0].slice(trimIndent);value[value.length-1]!==`
`&&(value+=`
`);break;default:value+=`
`}let end=start+header.length+scalar.source.length;return{value,type,comment:header.comment,range:[start,end,end]}}function parseBlockScalarHeader({offset,props},strict,onError){if(props[0].type!=="block-scalar-header")return onError(props[0],"IMPOSSIBLE","Block scalar header not found"),null;let{source}=props[0],mode=source[0],indent=0,chomp="",error2=-1;for(let i=1;i<source.length;++i){let ch=source[i];if(!chomp&&(ch==="-"||ch==="+"))chomp=ch;else{let n=Number(ch);!indent&&n?indent=n:error2===-1&&(error2=offset+i)}}error2!==-1&&onError(error2,"UNEXPECTED_TOKEN",`Block scalar header includes extra characters: ${source}`);let hasSpace=!1,comment="",length=source.length;for(let i=1;i<props.length;++i){let token=props[i];switch(token.type){case"space":hasSpace=!0;case"newline":length+=token.source.length;break;case"comment":strict&&!hasSpace&&onError(token,"MISSING_CHAR","Comments must be separated from other tokens by white space characters"),length+=token.source.length,comment=token.source.substring(1);break;case"error":onError(token,"UNEXPECTED_TOKEN",token.message),length+=token.source.length;break;default:{let message=`Unexpected token in block scalar header: ${token.type}`;onError(token,"UNEXPECTED_TOKEN",message);let ts=token.source;ts&&typeof ts=="string"&&(length+=ts.length)}}}return{mode,indent,chomp,comment,length}}function splitLines(source){let split=source.split(/\n( *)/),first=split[0],m=first.match(/^( *)/),lines=[m?.[1]?[m[1],first.slice(m[1].length)]:["",first]];for(let i=1;i<split.length;i+=2)lines.push([split[i],split[i+1]]);return lines}exports2.resolveBlockScalar=resolveBlockScalar}});var require_resolve_flow_scalar=__commonJS({"node_modules/yaml/dist/compose/resolve-flow-scalar.js"(exports2){"use strict";var Scalar=require_Scalar(),resolveEnd=require_resolve_end();function resolveFlowScalar(scalar,strict,onError){let{offset,type,source,end}=scalar,_type,value,_onError=(rel,code,msg)=>onError(offset+rel,code,msg);switch(type){case"scalar":_type=Scalar.Scalar.PLAIN,value=plainValue(source,_onError);break;case"single-quoted-scalar":_type=Scalar.Scalar.QUOTE_SINGLE,value=singleQuotedValue(source,_onError);break;case"double-quoted-scalar":_type=Scalar.Scalar.QUOTE_DOUBLE,value=doubleQuotedValue(source,_onError);break;default:return onError(scalar,"UNEXPECTED_TOKEN",`Expected a flow scalar value, but found: ${type}`),{value:"",type:null,comment:"",range:[offset,offset+source.length,offset+source.length]}}let valueEnd=offset+source.length,re=resolveEnd.resolveEnd(end,valueEnd,strict,onError);return{value,type:_type,comment:re.comment,range:[offset,valueEnd,re.offset]}}function plainValue(source,onError){let badChar="";switch(source[0]){case"	":badChar="a tab character";break;case",":badChar="flow indicator character ,";break;case"%":badChar="directive indicator character %";break;case"|":case">":{badChar=`block scalar indicator ${source[0]}`;break}case"@":case"`":{badChar=`reserved character ${source[0]}`;break}}return badChar&&onError(0,"BAD_SCALAR_START",`Plain value cannot start with ${badChar}`),unfoldLines(source)}function singleQuotedValue(source,onError){return(source[source.length-1]!=="'"||source.length===1)&&onError(source.length,"MISSING_CHAR","Missing closing 'quote"),unfoldLines(source.slice(1,-1)).replace(/''/g,"'")}function unfoldLines(source){let line2=/(.*?)\r?\n/sy,match=line2.exec(source);if(!match)return source;let trimEnd,trimBoth;try{trimEnd=new RegExp("(?<![ 	])[ 	]+$"),trimBoth=new RegExp("^[ 	]+|(?<![ 	])[ 	]+$","g")}catch{trimEnd=/[ \t]+$/,trimBoth=/^[ \t]+|[ \t]+$/g}let res=match[1].replace(trimEnd,""),sep=" ",pos=line2.lastIndex;for(;match=line2.exec(source);){let lm=match[1].replace(trimBoth,"");lm===""?sep===`
`?res+=sep:sep=`
`:(res+=sep+lm,sep=" "),pos=line2.lastIndex}let last2=/[ \t]*(.*)/sy;return last2.lastIndex=pos,match=last2.exec(source),res+sep+(match?.[1]??"")}function doubleQuotedValue(source,onError){let res="";for(let i=1;i<source.length-1;++i){let ch=source[i];if(!(ch==="\r"&&source[i+1]===`
`))if(ch===`
`){let{fold,offset}=foldNewline(source,i);res+=fold,i=offset}else if(ch==="\\"){let next=source[++i],cc=escapeCodes[next];if(cc)res+=cc;else if(next===`
`)for(next=source[i+1];next===" "||next==="	";)next=source[++i+1];else if(next==="\r"&&source[i+1]===`
`)for(next=source[++i+1];next===" "||next==="	";)next=source[++i+1];else if(next==="x"||next==="u"||next==="U"){let length=next==="x"?2:next==="u"?4:8;res+=parseCharCode(source,i+1,length,onError),i+=length}else{let raw=source.substr(i-1,2);onError(i-1,"BAD_DQ_ESCAPE",`Invalid escape sequence ${raw}`),res+=raw}}else if(ch===" "||ch==="	"){let wsStart=i,next=source[i+1];for(;next===" "||next==="	";)next=source[++i+1];next!==`
`&&!(next==="\r"&&source[i+2]===`
`)&&(res+=i>wsStart?source.slice(wsStart,i+1):ch)}else res+=ch}return(source[source.length-1]!=='"'||source.length===1)&&onError(source.length,"MISSING_CHAR",'Missing closing "quote'),res}function foldNewline(source,offset){let fold="",ch=source[offset+1];for(;(ch===" "||ch==="	"||ch===`
`||ch==="\r")&&!(ch==="\r"&&source[offset+2]!==`
`);)ch===`
`&&(fold+=`
`),offset+=1,ch=source[offset+1];return fold||(fold=" "),{fold,offset}}var escapeCodes={0:"\0",a:"\x07",b:"\b",e:"\x1B",f:"\f",n:`
`,r:"\r",t:"	",v:"\v",N:"\x85",_:"\xA0",L:"\u2028",P:"\u2029"," ":" ",'"':'"',"/":"/","\\":"\\","	":"	"};function parseCharCode(source,offset,length,onError){let cc=source.substr(offset,length),code=cc.length===length&&/^[0-9a-fA-F]+$/.test(cc)?parseInt(cc,16):NaN;try{return String.fromCodePoint(code)}catch{let raw=source.substr(offset-2,length+2);return onError(offset-2,"BAD_DQ_ESCAPE",`Invalid escape sequence ${raw}`),raw}}exports2.resolveFlowScalar=resolveFlowScalar}});var require_compose_scalar=__commonJS({"node_modules/yaml/dist/compose/compose-scalar.js"(exports2){"use strict";var identity=require_identity(),Scalar=require_Scalar(),resolveBlockScalar=require_resolve_block_scalar(),resolveFlowScalar=require_resolve_flow_scalar();function composeScalar(ctx,token,tagToken,onError){let{value,type,comment,range:range2}=token.type==="block-scalar"?resolveBlockScalar.resolveBlockScalar(ctx,token,onError):resolveFlowScalar.resolveFlowScalar(token,ctx.options.strict,onError),tagName=tagToken?ctx.directives.tagName(tagToken.source,msg=>onError(tagToken,"TAG_RESOLVE_FAILED",msg)):null,tag;ctx.options.stringKeys&&ctx.atKey?tag=ctx.schema[identity.SCALAR]:tagName?tag=findScalarTagByName(ctx.schema,value,tagName,tagToken,onError):token.type==="scalar"?tag=findScalarTagByTest(ctx,value,token,onError):tag=ctx.schema[identity.SCALAR];let scalar;try{let res=tag.resolve(value,msg=>onError(tagToken??token,"TAG_RESOLVE_FAILED",msg),ctx.options);scalar=identity.isScalar(res)?res:new Scalar.Scalar(res)}catch(error2){let msg=error2 instanceof Error?error2.message:String(error2);onError(tagToken??token,"TAG_RESOLVE_FAILED",msg),scalar=new Scalar.Scalar(value)}return scalar.range=range2,scalar.source=value,type&&(scalar.type=type),tagName&&(scalar.tag=tagName),tag.format&&(scalar.format=tag.format),comment&&(scalar.comment=comment),scalar}function findScalarTagByName(schema17,value,tagName,tagToken,onError){if(tagName==="!")return schema17[identity.SCALAR];let matchWithTest=[];for(let tag of schema17.tags)if(!tag.collection&&tag.tag===tagName)if(tag.default&&tag.test)matchWithTest.push(tag);else return tag;for(let tag of matchWithTest)if(tag.test?.test(value))return tag;let kt=schema17.knownTags[tagName];return kt&&!kt.collection?(schema17.tags.push(Object.assign({},kt,{default:!1,test:void 0})),kt):(onError(tagToken,"TAG_RESOLVE_FAILED",`Unresolved tag: ${tagName}`,tagName!=="tag:yaml.org,2002:str"),schema17[identity.SCALAR])}function findScalarTagByTest({atKey,directives,schema:schema17},value,token,onError){let tag=schema17.tags.find(tag2=>(tag2.default===!0||atKey&&tag2.default==="key")&&tag2.test?.test(value))||schema17[identity.SCALAR];if(schema17.compat){let compat=schema17.compat.find(tag2=>tag2.default&&tag2.test?.test(value))??schema17[identity.SCALAR];if(tag.tag!==compat.tag){let ts=directives.tagString(tag.tag),cs=directives.tagString(compat.tag),msg=`Value may be parsed as either ${ts} or ${cs}`;onError(token,"TAG_RESOLVE_FAILED",msg,!0)}}return tag}exports2.composeScalar=composeScalar}});var require_util_empty_scalar_position=__commonJS({"node_modules/yaml/dist/compose/util-empty-scalar-position.js"(exports2){"use strict";function emptyScalarPosition(offset,before,pos){if(before){pos??(pos=before.length);for(let i=pos-1;i>=0;--i){let st=before[i];switch(st.type){case"space":case"comment":case"newline":offset-=st.source.length;continue}for(st=before[++i];st?.type==="space";)offset+=st.source.length,st=before[++i];break}}return offset}exports2.emptyScalarPosition=emptyScalarPosition}});var require_compose_node=__commonJS({"node_modules/yaml/dist/compose/compose-node.js"(exports2){"use strict";var Alias=require_Alias(),identity=require_identity(),composeCollection=require_compose_collection(),composeScalar=require_compose_scalar(),resolveEnd=require_resolve_end(),utilEmptyScalarPosition=require_util_empty_scalar_position(),CN={composeNode,composeEmptyNode};function composeNode(ctx,token,props,onError){let atKey=ctx.atKey,{spaceBefore,comment,anchor:anchor2,tag}=props,node3,isSrcToken=!0;switch(token.type){case"alias":node3=composeAlias(ctx,token,onError),(anchor2||tag)&&onError(token,"ALIAS_PROPS","An alias node must not specify any properties");break;case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":case"block-scalar":node3=composeScalar.composeScalar(ctx,token,tag,onError),anchor2&&(node3.anchor=anchor2.source.substring(1));break;case"block-map":case"block-seq":case"flow-collection":try{node3=composeCollection.composeCollection(CN,ctx,token,props,onError),anchor2&&(node3.anchor=anchor2.source.substring(1))}catch(error2){let message=error2 instanceof Error?error2.message:String(error2);onError(token,"RESOURCE_EXHAUSTION",message)}break;default:{let message=token.type==="error"?token.message:`Unsupported token (type: ${token.type})`;onError(token,"UNEXPECTED_TOKEN",message),isSrcToken=!1}}return node3??(node3=composeEmptyNode(ctx,token.offset,void 0,null,props,onError)),anchor2&&node3.anchor===""&&onError(anchor2,"BAD_ALIAS","Anchor cannot be an empty string"),atKey&&ctx.options.stringKeys&&(!identity.isScalar(node3)||typeof node3.value!="string"||node3.tag&&node3.tag!=="tag:yaml.org,2002:str")&&onError(tag??token,"NON_STRING_KEY","With stringKeys, all keys must be strings"),spaceBefore&&(node3.spaceBefore=!0),comment&&(token.type==="scalar"&&token.source===""?node3.comment=comment:node3.commentBefore=comment),ctx.options.keepSourceTokens&&isSrcToken&&(node3.srcToken=token),node3}function composeEmptyNode(ctx,offset,before,pos,{spaceBefore,comment,anchor:anchor2,tag,end},onError){let token={type:"scalar",offset:utilEmptyScalarPosition.emptyScalarPosition(offset,before,pos),indent:-1,source:""},node3=composeScalar.composeScalar(ctx,token,tag,onError);return anchor2&&(node3.anchor=anchor2.source.substring(1),node3.anchor===""&&onError(anchor2,"BAD_ALIAS","Anchor cannot be an empty string")),spaceBefore&&(node3.spaceBefore=!0),comment&&(node3.comment=comment,node3.range[2]=end),node3}function composeAlias({options:options3},{offset,source,end},onError){let alias=new Alias.Alias(source.substring(1));alias.source===""&&onError(offset,"BAD_ALIAS","Alias cannot be an empty string"),alias.source.endsWith(":")&&onError(offset+source.length-1,"BAD_ALIAS","Alias ending in : is ambiguous",!0);let valueEnd=offset+source.length,re=resolveEnd.resolveEnd(end,valueEnd,options3.strict,onError);return alias.range=[offset,valueEnd,re.offset],re.comment&&(alias.comment=re.comment),alias}exports2.composeEmptyNode=composeEmptyNode;exports2.composeNode=composeNode}});var require_compose_doc=__commonJS({"node_modules/yaml/dist/compose/compose-doc.js"(exports2){"use strict";var Document=require_Document(),composeNode=require_compose_node(),resolveEnd=require_resolve_end(),resolveProps=require_resolve_props();function composeDoc(options3,directives,{offset,start,value,end},onError){let opts=Object.assign({_directives:directives},options3),doc=new Document.Document(void 0,opts),ctx={atKey:!1,atRoot:!0,directives:doc.directives,options:doc.options,schema:doc.schema},props=resolveProps.resolveProps(start,{indicator:"doc-start",next:value??end?.[0],offset,onError,parentIndent:0,startOnNewline:!0});props.found&&(doc.directives.docStart=!0,value&&(value.type==="block-map"||value.type==="block-seq")&&!props.hasNewline&&onError(props.end,"MISSING_CHAR","Block collection cannot start on same line with directives-end marker")),doc.contents=value?composeNode.composeNode(ctx,value,props,onError):composeNode.composeEmptyNode(ctx,props.end,start,null,props,onError);let contentEnd=doc.contents.range[2],re=resolveEnd.resolveEnd(end,contentEnd,!1,onError);return re.comment&&(doc.comment=re.comment),doc.range=[offset,contentEnd,re.offset],doc}exports2.composeDoc=composeDoc}});var require_composer=__commonJS({"node_modules/yaml/dist/compose/composer.js"(exports2){"use strict";var node_process=require("process"),directives=require_directives(),Document=require_Document(),errors=require_errors(),identity=require_identity(),composeDoc=require_compose_doc(),resolveEnd=require_resolve_end();function getErrorPos(src){if(typeof src=="number")return[src,src+1];if(Array.isArray(src))return src.length===2?src:[src[0],src[1]];let{offset,source}=src;return[offset,offset+(typeof source=="string"?source.length:1)]}function parsePrelude(prelude){let comment="",atComment=!1,afterEmptyLine=!1;for(let i=0;i<prelude.length;++i){let source=prelude[i];switch(source[0]){case"#":comment+=(comment===""?"":afterEmptyLine?`

`:`
`)+(source.substring(1)||" "),atComment=!0,afterEmptyLine=!1;break;case"%":prelude[i+1]?.[0]!=="#"&&(i+=1),atComment=!1;break;default:atComment||(afterEmptyLine=!0),atComment=!1}}return{comment,afterEmptyLine}}var Composer2=class{constructor(options3={}){this.doc=null,this.atDirectives=!1,this.prelude=[],this.errors=[],this.warnings=[],this.onError=(source,code,message,warning)=>{let pos=getErrorPos(source);warning?this.warnings.push(new errors.YAMLWarning(pos,code,message)):this.errors.push(new errors.YAMLParseError(pos,code,message))},this.directives=new directives.Directives({version:options3.version||"1.2"}),this.options=options3}decorate(doc,afterDoc){let{comment,afterEmptyLine}=parsePrelude(this.prelude);if(comment){let dc=doc.contents;if(afterDoc)doc.comment=doc.comment?`${doc.comment}
${comment}`:comment;else if(afterEmptyLine||doc.directives.docStart||!dc)doc.commentBefore=comment;else if(identity.isCollection(dc)&&!dc.flow&&dc.items.length>0){let it=dc.items[0];identity.isPair(it)&&(it=it.key);let cb=it.commentBefore;it.commentBefore=cb?`${comment}
${cb}`:comment}else{let cb=dc.commentBefore;dc.commentBefore=cb?`${comment}
${cb}`:comment}}if(afterDoc){for(let i=0;i<this.errors.length;++i)doc.errors.push(this.errors[i]);for(let i=0;i<this.warnings.length;++i)doc.warnings.push(this.warnings[i])}else doc.errors=this.errors,doc.warnings=this.warnings;this.prelude=[],this.errors=[],this.warnings=[]}streamInfo(){return{comment:parsePrelude(this.prelude).comment,directives:this.directives,errors:this.errors,warnings:this.warnings}}*compose(tokens,forceDoc=!1,endOffset=-1){for(let token of tokens)yield*this.next(token);yield*this.end(forceDoc,endOffset)}*next(token){switch(node_process.env.LOG_STREAM&&console.dir(token,{depth:null}),token.type){case"directive":this.directives.add(token.source,(offset,message,warning)=>{let pos=getErrorPos(token);pos[0]+=offset,this.onError(pos,"BAD_DIRECTIVE",message,warning)}),this.prelude.push(token.source),this.atDirectives=!0;break;case"document":{let doc=composeDoc.composeDoc(this.options,this.directives,token,this.onError);this.atDirectives&&!doc.directives.docStart&&this.onError(token,"MISSING_CHAR","Missing directives-end/doc-start indicator line"),this.decorate(doc,!1),this.doc&&(yield this.doc),this.doc=doc,this.atDirectives=!1;break}case"byte-order-mark":case"space":break;case"comment":case"newline":this.prelude.push(token.source);break;case"error":{let msg=token.source?`${token.message}: ${JSON.stringify(token.source)}`:token.message,error2=new errors.YAMLParseError(getErrorPos(token),"UNEXPECTED_TOKEN",msg);this.atDirectives||!this.doc?this.errors.push(error2):this.doc.errors.push(error2);break}case"doc-end":{if(!this.doc){let msg="Unexpected doc-end without preceding document";this.errors.push(new errors.YAMLParseError(getErrorPos(token),"UNEXPECTED_TOKEN",msg));break}this.doc.directives.docEnd=!0;let end=resolveEnd.resolveEnd(token.end,token.offset+token.source.length,this.doc.options.strict,this.onError);if(this.decorate(this.doc,!0),end.comment){let dc=this.doc.comment;this.doc.comment=dc?`${dc}
${end.comment}`:end.comment}this.doc.range[2]=end.offset;break}default:this.errors.push(new errors.YAMLParseError(getErrorPos(token),"UNEXPECTED_TOKEN",`Unsupported token ${token.type}`))}}*end(forceDoc=!1,endOffset=-1){if(this.doc)this.decorate(this.doc,!0),yield this.doc,this.doc=null;else if(forceDoc){let opts=Object.assign({_directives:this.directives},this.options),doc=new Document.Document(void 0,opts);this.atDirectives&&this.onError(endOffset,"MISSING_CHAR","Missing directives-end indicator line"),doc.range=[0,endOffset,endOffset],this.decorate(doc,!1),yield doc}}};exports2.Composer=Composer2}});var require_cst_scalar=__commonJS({"node_modules/yaml/dist/parse/cst-scalar.js"(exports2){"use strict";var resolveBlockScalar=require_resolve_block_scalar(),resolveFlowScalar=require_resolve_flow_scalar(),errors=require_errors(),stringifyString=require_stringifyString();function resolveAsScalar(token,strict=!0,onError){if(token){let _onError=(pos,code,message)=>{let offset=typeof pos=="number"?pos:Array.isArray(pos)?pos[0]:pos.offset;if(onError)onError(offset,code,message);else throw new errors.YAMLParseError([offset,offset+1],code,message)};switch(token.type){case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":return resolveFlowScalar.resolveFlowScalar(token,strict,_onError);case"block-scalar":return resolveBlockScalar.resolveBlockScalar({options:{strict}},token,_onError)}}return null}function createScalarToken(value,context){let{implicitKey=!1,indent,inFlow=!1,offset=-1,type="PLAIN"}=context,source=stringifyString.stringifyString({type,value},{implicitKey,indent:indent>0?" ".repeat(indent):"",inFlow,options:{blockQuote:!0,lineWidth:-1}}),end=context.end??[{type:"newline",offset:-1,indent,source:`
`}];switch(source[0]){case"|":case">":{let he=source.indexOf(`
`),head=source.substring(0,he),body=source.substring(he+1)+`
`,props=[{type:"block-scalar-header",offset,indent,source:head}];return addEndtoBlockProps(props,end)||props.push({type:"newline",offset:-1,indent,source:`
`}),{type:"block-scalar",offset,indent,props,source:body}}case'"':return{type:"double-quoted-scalar",offset,indent,source,end};case"'":return{type:"single-quoted-scalar",offset,indent,source,end};default:return{type:"scalar",offset,indent,source,end}}}function setScalarValue(token,value,context={}){let{afterKey=!1,implicitKey=!1,inFlow=!1,type}=context,indent="indent"in token?token.indent:null;if(afterKey&&typeof indent=="number"&&(indent+=2),!type)switch(token.type){case"single-quoted-scalar":type="QUOTE_SINGLE";break;case"double-quoted-scalar":type="QUOTE_DOUBLE";break;case"block-scalar":{let header=token.props[0];if(header.type!=="block-scalar-header")throw new Error("Invalid block scalar header");type=header.source[0]===">"?"BLOCK_FOLDED":"BLOCK_LITERAL";break}default:type="PLAIN"}let source=stringifyString.stringifyString({type,value},{implicitKey:implicitKey||indent===null,indent:indent!==null&&indent>0?" ".repeat(indent):"",inFlow,options:{blockQuote:!0,lineWidth:-1}});switch(source[0]){case"|":case">":setBlockScalarValue(token,source);break;case'"':setFlowScalarValue(token,source,"double-quoted-scalar");break;case"'":setFlowScalarValue(token,source,"single-quoted-scalar");break;default:setFlowScalarValue(token,source,"scalar")}}function setBlockScalarValue(token,source){let he=source.indexOf(`
`),head=source.substring(0,he),body=source.substring(he+1)+`
`;if(token.type==="block-scalar"){let header=token.props[0];if(header.type!=="block-scalar-header")throw new Error("Invalid block scalar header");header.source=head,token.source=body}else{let{offset}=token,indent="indent"in token?token.indent:-1,props=[{type:"block-scalar-header",offset,indent,source:head}];addEndtoBlockProps(props,"end"in token?token.end:void 0)||props.push({type:"newline",offset:-1,indent,source:`
`});for(let key2 of Object.keys(token))key2!=="type"&&key2!=="offset"&&delete token[key2];Object.assign(token,{type:"block-scalar",indent,props,source:body})}}function addEndtoBlockProps(props,end){if(end)for(let st of end)switch(st.type){case"space":case"comment":props.push(st);break;case"newline":return props.push(st),!0}return!1}function setFlowScalarValue(token,source,type){switch(token.type){case"scalar":case"double-quoted-scalar":case"single-quoted-scalar":token.type=type,token.source=source;break;case"block-scalar":{let end=token.props.slice(1),oa=source.length;token.props[0].type==="block-scalar-header"&&(oa-=token.props[0].source.length);for(let tok of end)tok.offset+=oa;delete token.props,Object.assign(token,{type,source,end});break}case"block-map":case"block-seq":{let nl={type:"newline",offset:token.offset+source.length,indent:token.indent,source:`
`};delete token.items,Object.assign(token,{type,source,end:[nl]});break}default:{let indent="indent"in token?token.indent:-1,end="end"in token&&Array.isArray(token.end)?token.end.filter(st=>st.type==="space"||st.type==="comment"||st.type==="newline"):[];for(let key2 of Object.keys(token))key2!=="type"&&key2!=="offset"&&delete token[key2];Object.assign(token,{type,indent,source,end})}}}exports2.createScalarToken=createScalarToken;exports2.resolveAsScalar=resolveAsScalar;exports2.setScalarValue=setScalarValue}});var require_cst_stringify=__commonJS({"node_modules/yaml/dist/parse/cst-stringify.js"(exports2){"use strict";var stringify=cst=>"type"in cst?stringifyToken(cst):stringifyItem(cst);function stringifyToken(token){switch(token.type){case"block-scalar":{let res="";for(let tok of token.props)res+=stringifyToken(tok);return res+token.source}case"block-map":case"block-seq":{let res="";for(let item of token.items)res+=stringifyItem(item);return res}case"flow-collection":{let res=token.start.source;for(let item of token.items)res+=stringifyItem(item);for(let st of token.end)res+=st.source;return res}case"document":{let res=stringifyItem(token);if(token.end)for(let st of token.end)res+=st.source;return res}default:{let res=token.source;if("end"in token&&token.end)for(let st of token.end)res+=st.source;return res}}}function stringifyItem({start,key:key2,sep,value}){let res="";for(let st of start)res+=st.source;if(key2&&(res+=stringifyToken(key2)),sep)for(let st of sep)res+=st.source;return value&&(res+=stringifyToken(value)),res}exports2.stringify=stringify}});var require_cst_visit=__commonJS({"node_modules/yaml/dist/parse/cst-visit.js"(exports2){"use strict";var BREAK=Symbol("break visit"),SKIP=Symbol("skip children"),REMOVE=Symbol("remove item");function visit2(cst,visitor){"type"in cst&&cst.type==="document"&&(cst={start:cst.start,value:cst.value}),_visit(Object.freeze([]),cst,visitor)}visit2.BREAK=BREAK;visit2.SKIP=SKIP;visit2.REMOVE=REMOVE;visit2.itemAtPath=(cst,path)=>{let item=cst;for(let[field,index]of path){let tok=item?.[field];if(tok&&"items"in tok)item=tok.items[index];else return}return item};visit2.parentCollection=(cst,path)=>{let parent=visit2.itemAtPath(cst,path.slice(0,-1)),field=path[path.length-1][0],coll=parent?.[field];if(coll&&"items"in coll)return coll;throw new Error("Parent collection not found")};function _visit(path,item,visitor){let ctrl=visitor(item,path);if(typeof ctrl=="symbol")return ctrl;for(let field of["key","value"]){let token=item[field];if(token&&"items"in token){for(let i=0;i<token.items.length;++i){let ci=_visit(Object.freeze(path.concat([[field,i]])),token.items[i],visitor);if(typeof ci=="number")i=ci-1;else{if(ci===BREAK)return BREAK;ci===REMOVE&&(token.items.splice(i,1),i-=1)}}typeof ctrl=="function"&&field==="key"&&(ctrl=ctrl(item,path))}}return typeof ctrl=="function"?ctrl(item,path):ctrl}exports2.visit=visit2}});var require_cst=__commonJS({"node_modules/yaml/dist/parse/cst.js"(exports2){"use strict";var cstScalar=require_cst_scalar(),cstStringify=require_cst_stringify(),cstVisit=require_cst_visit(),BOM="\uFEFF",DOCUMENT="",FLOW_END="",SCALAR="",isCollection=token=>!!token&&"items"in token,isScalar7=token=>!!token&&(token.type==="scalar"||token.type==="single-quoted-scalar"||token.type==="double-quoted-scalar"||token.type==="block-scalar");function prettyToken(token){switch(token){case BOM:return"<BOM>";case DOCUMENT:return"<DOC>";case FLOW_END:return"<FLOW_END>";case SCALAR:return"<SCALAR>";default:return JSON.stringify(token)}}function tokenType(source){switch(source){case BOM:return"byte-order-mark";case DOCUMENT:return"doc-mode";case FLOW_END:return"flow-error-end";case SCALAR:return"scalar";case"---":return"doc-start";case"...":return"doc-end";case"":case`
`:case`\r
`:return"newline";case"-":return"seq-item-ind";case"?":return"explicit-key-ind";case":":return"map-value-ind";case"{":return"flow-map-start";case"}":return"flow-map-end";case"[":return"flow-seq-start";case"]":return"flow-seq-end";case",":return"comma"}switch(source[0]){case" ":case"	":return"space";case"#":return"comment";case"%":return"directive-line";case"*":return"alias";case"&":return"anchor";case"!":return"tag";case"'":return"single-quoted-scalar";case'"':return"double-quoted-scalar";case"|":case">":return"block-scalar-header"}return null}exports2.createScalarToken=cstScalar.createScalarToken;exports2.resolveAsScalar=cstScalar.resolveAsScalar;exports2.setScalarValue=cstScalar.setScalarValue;exports2.stringify=cstStringify.stringify;exports2.visit=cstVisit.visit;exports2.BOM=BOM;exports2.DOCUMENT=DOCUMENT;exports2.FLOW_END=FLOW_END;exports2.SCALAR=SCALAR;exports2.isCollection=isCollection;exports2.isScalar=isScalar7;exports2.prettyToken=prettyToken;exports2.tokenType=tokenType}});var require_lexer=__commonJS({"node_modules/yaml/dist/parse/lexer.js"(exports2){"use strict";var cst=require_cst();function isEmpty2(ch){switch(ch){case void 0:case" ":case`
`:case"\r":case"	":return!0;default:return!1}}var hexDigits=new Set("0123456789ABCDEFabcdef"),tagChars=new Set("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-#;/?:@&=+$_.!~*'()"),flowIndicatorChars=new Set(",[]{}"),invalidAnchorChars=new Set(` ,[]{}
\r	`),isNotAnchorChar=ch=>!ch||invalidAnchorChars.has(ch),Lexer3=class{constructor(){this.atEnd=!1,this.blockScalarIndent=-1,this.blockScalarKeep=!1,this.buffer="",this.flowKey=!1,this.flowLevel=0,this.indentNext=0,this.indentValue=0,this.lineEndPos=null,this.next=null,this.pos=0}*lex(source,incomplete=!1){if(source){if(typeof source!="string")throw TypeError("source is not a string");this.buffer=this.buffer?this.buffer+source:source,this.lineEndPos=null}this.atEnd=!incomplete;let next=this.next??"stream";for(;next&&(incomplete||this.hasChars(1));)next=yield*this.parseNext(next)}atLineEnd(){let i=this.pos,ch=this.buffer[i];for(;ch===" "||ch==="	";)ch=this.buffer[++i];return!ch||ch==="#"||ch===`
`?!0:ch==="\r"?this.buffer[i+1]===`
`:!1}charAt(n){return this.buffer[this.pos+n]}continueScalar(offset){let ch=this.buffer[offset];if(this.indentNext>0){let indent=0;for(;ch===" ";)ch=this.buffer[++indent+offset];if(ch==="\r"){let next=this.buffer[indent+offset+1];if(next===`
`||!next&&!this.atEnd)return offset+indent+1}return ch===`
`||indent>=this.indentNext||!ch&&!this.atEnd?offset+indent:-1}if(ch==="-"||ch==="."){let dt=this.buffer.substr(offset,3);if((dt==="---"||dt==="...")&&isEmpty2(this.buffer[offset+3]))return-1}return offset}getLine(){let end=this.lineEndPos;return(typeof end!="number"||end!==-1&&end<this.pos)&&(end=this.buffer.indexOf(`
`,this.pos),this.lineEndPos=end),end===-1?this.atEnd?this.buffer.substring(this.pos):null:(this.buffer[end-1]==="\r"&&(end-=1),this.buffer.substring(this.pos,end))}hasChars(n){return this.pos+n<=this.buffer.length}setNext(state){return this.buffer=this.buffer.substring(this.pos),this.pos=0,this.lineEndPos=null,this.next=state,null}peek(n){return this.buffer.substr(this.pos,n)}*parseNext(next){switch(next){case"stream":return yield*this.parseStream();case"line-start":return yield*this.parseLineStart();case"block-start":return yield*this.parseBlockStart();case"doc":return yield*this.parseDocument();case"flow":return yield*this.parseFlowCollection();case"quoted-scalar":return yield*this.parseQuotedScalar();case"block-scalar":return yield*this.parseBlockScalar();case"plain-scalar":return yield*this.parsePlainScalar()}}*parseStream(){let line2=this.getLine();if(line2===null)return this.setNext("stream");if(line2[0]===cst.BOM&&(yield*this.pushCount(1),line2=line2.substring(1)),line2[0]==="%"){let dirEnd=line2.length,cs=line2.indexOf("#");for(;cs!==-1;){let ch=line2[cs-1];if(ch===" "||ch==="	"){dirEnd=cs-1;break}else cs=line2.indexOf("#",cs+1)}for(;;){let ch=line2[dirEnd-1];if(ch===" "||ch==="	")dirEnd-=1;else break}let n=(yield*this.pushCount(dirEnd))+(yield*this.pushSpaces(!0));return yield*this.pushCount(line2.length-n),this.pushNewline(),"stream"}if(this.atLineEnd()){let sp=yield*this.pushSpaces(!0);return yield*this.pushCount(line2.length-sp),yield*this.pushNewline(),"stream"}return yield cst.DOCUMENT,yield*this.parseLineStart()}*parseLineStart(){let ch=this.charAt(0);if(!ch&&!this.atEnd)return this.setNext("line-start");if(ch==="-"||ch==="."){if(!this.atEnd&&!this.hasChars(4))return this.setNext("line-start");let s=this.peek(3);if((s==="---"||s==="...")&&isEmpty2(this.charAt(3)))return yield*this.pushCount(3),this.indentValue=0,this.indentNext=0,s==="---"?"doc":"stream"}return this.indentValue=yield*this.pushSpaces(!1),this.indentNext>this.indentValue&&!isEmpty2(this.charAt(1))&&(this.indentNext=this.indentValue),yield*this.parseBlockStart()}*parseBlockStart(){let[ch0,ch1]=this.peek(2);if(!ch1&&!this.atEnd)return this.setNext("block-start");if((ch0==="-"||ch0==="?"||ch0===":")&&isEmpty2(ch1)){let n=(yield*this.pushCount(1))+(yield*this.pushSpaces(!0));return this.indentNext=this.indentValue+1,this.indentValue+=n,"block-start"}return"doc"}*parseDocument(){yield*this.pushSpaces(!0);let line2=this.getLine();if(line2===null)return this.setNext("doc");let n=yield*this.pushIndicators();switch(line2[n]){case"#":yield*this.pushCount(line2.length-n);case void 0:return yield*this.pushNewline(),yield*this.parseLineStart();case"{":case"[":return yield*this.pushCount(1),this.flowKey=!1,this.flowLevel=1,"flow";case"}":case"]":return yield*this.pushCount(1),"doc";case"*":return yield*this.pushUntil(isNotAnchorChar),"doc";case'"':case"'":return yield*this.parseQuotedScalar();case"|":case">":return n+=yield*this.parseBlockScalarHeader(),n+=yield*this.pushSpaces(!0),yield*this.pushCount(line2.length-n),yield*this.pushNewline(),yield*this.parseBlockScalar();default:return yield*this.parsePlainScalar()}}*parseFlowCollection(){let nl,sp,indent=-1;do nl=yield*this.pushNewline(),nl>0?(sp=yield*this.pushSpaces(!1),this.indentValue=indent=sp):sp=0,sp+=yield*this.pushSpaces(!0);while(nl+sp>0);let line2=this.getLine();if(line2===null)return this.setNext("flow");if((indent!==-1&&indent<this.indentNext&&line2[0]!=="#"||indent===0&&(line2.startsWith("---")||line2.startsWith("..."))&&isEmpty2(line2[3]))&&!(indent===this.indentNext-1&&this.flowLevel===1&&(line2[0]==="]"||line2[0]==="}")))return this.flowLevel=0,yield cst.FLOW_END,yield*this.parseLineStart();let n=0;for(;line2[n]===",";)n+=yield*this.pushCount(1),n+=yield*this.pushSpaces(!0),this.flowKey=!1;switch(n+=yield*this.pushIndicators(),line2[n]){case void 0:return"flow";case"#":return yield*this.pushCount(line2.length-n),"flow";case"{":case"[":return yield*this.pushCount(1),this.flowKey=!1,this.flowLevel+=1,"flow";case"}":case"]":return yield*this.pushCount(1),this.flowKey=!0,this.flowLevel-=1,this.flowLevel?"flow":"doc";case"*":return yield*this.pushUntil(isNotAnchorChar),"flow";case'"':case"'":return this.flowKey=!0,yield*this.parseQuotedScalar();case":":{let next=this.charAt(1);if(this.flowKey||isEmpty2(next)||next===",")return this.flowKey=!1,yield*this.pushCount(1),yield*this.pushSpaces(!0),"flow"}default:return this.flowKey=!1,yield*this.parsePlainScalar()}}*parseQuotedScalar(){let quote2=this.charAt(0),end=this.buffer.indexOf(quote2,this.pos+1);if(quote2==="'")for(;end!==-1&&this.buffer[end+1]==="'";)end=this.buffer.indexOf("'",end+2);else for(;end!==-1;){let n=0;for(;this.buffer[end-1-n]==="\\";)n+=1;if(n%2===0)break;end=this.buffer.indexOf('"',end+1)}let qb=this.buffer.substring(0,end),nl=qb.indexOf(`
`,this.pos);if(nl!==-1){for(;nl!==-1;){let cs=this.continueScalar(nl+1);if(cs===-1)break;nl=qb.indexOf(`
`,cs)}nl!==-1&&(end=nl-(qb[nl-1]==="\r"?2:1))}if(end===-1){if(!this.atEnd)return this.setNext("quoted-scalar");end=this.buffer.length}return yield*this.pushToIndex(end+1,!1),this.flowLevel?"flow":"doc"}*parseBlockScalarHeader(){this.blockScalarIndent=-1,this.blockScalarKeep=!1;let i=this.pos;for(;;){let ch=this.buffer[++i];if(ch==="+")this.blockScalarKeep=!0;else if(ch>"0"&&ch<="9")this.blockScalarIndent=Number(ch)-1;else if(ch!=="-")break}return yield*this.pushUntil(ch=>isEmpty2(ch)||ch==="#")}*parseBlockScalar(){let nl=this.pos-1,indent=0,ch;loop:for(let i2=this.pos;ch=this.buffer[i2];++i2)switch(ch){case" ":indent+=1;break;case`
`:nl=i2,indent=0;break;case"\r":{let next=this.buffer[i2+1];if(!next&&!this.atEnd)return this.setNext("block-scalar");if(next===`
`)break}default:break loop}if(!ch&&!this.atEnd)return this.setNext("block-scalar");if(indent>=this.indentNext){this.blockScalarIndent===-1?this.indentNext=indent:this.indentNext=this.blockScalarIndent+(this.indentNext===0?1:this.indentNext);do{let cs=this.continueScalar(nl+1);if(cs===-1)break;nl=this.buffer.indexOf(`
`,cs)}while(nl!==-1);if(nl===-1){if(!this.atEnd)return this.setNext("block-scalar");nl=this.buffer.length}}let i=nl+1;for(ch=this.buffer[i];ch===" ";)ch=this.buffer[++i];if(ch==="	"){for(;ch==="	"||ch===" "||ch==="\r"||ch===`
`;)ch=this.buffer[++i];nl=i-1}else if(!this.blockScalarKeep)do{let i2=nl-1,ch2=this.buffer[i2];ch2==="\r"&&(ch2=this.buffer[--i2]);let lastChar=i2;for(;ch2===" ";)ch2=this.buffer[--i2];if(ch2===`
`&&i2>=this.pos&&i2+1+indent>lastChar)nl=i2;else break}while(!0);return yield cst.SCALAR,yield*this.pushToIndex(nl+1,!0),yield*this.parseLineStart()}*parsePlainScalar(){let inFlow=this.flowLevel>0,end=this.pos-1,i=this.pos-1,ch;for(;ch=this.buffer[++i];)if(ch===":"){let next=this.buffer[i+1];if(isEmpty2(next)||inFlow&&flowIndicatorChars.has(next))break;end=i}else if(isEmpty2(ch)){let next=this.buffer[i+1];if(ch==="\r"&&(next===`
`?(i+=1,ch=`
`,next=this.buffer[i+1]):end=i),next==="#"||inFlow&&flowIndicatorChars.has(next))break;if(ch===`
`){let cs=this.continueScalar(i+1);if(cs===-1)break;i=Math.max(i,cs-2)}}else{if(inFlow&&flowIndicatorChars.has(ch))break;end=i}return!ch&&!this.atEnd?this.setNext("plain-scalar"):(yield cst.SCALAR,yield*this.pushToIndex(end+1,!0),inFlow?"flow":"doc")}*pushCount(n){return n>0?(yield this.buffer.substr(this.pos,n),this.pos+=n,n):0}*pushToIndex(i,allowEmpty){let s=this.buffer.slice(this.pos,i);return s?(yield s,this.pos+=s.length,s.length):(allowEmpty&&(yield""),0)}*pushIndicators(){let n=0;loop:for(;;){switch(this.charAt(0)){case"!":n+=yield*this.pushTag(),n+=yield*this.pushSpaces(!0);continue loop;case"&":n+=yield*this.pushUntil(isNotAnchorChar),n+=yield*this.pushSpaces(!0);continue loop;case"-":case"?":case":":{let inFlow=this.flowLevel>0,ch1=this.charAt(1);if(isEmpty2(ch1)||inFlow&&flowIndicatorChars.has(ch1)){inFlow?this.flowKey&&(this.flowKey=!1):this.indentNext=this.indentValue+1,n+=yield*this.pushCount(1),n+=yield*this.pushSpaces(!0);continue loop}}}break loop}return n}*pushTag(){if(this.charAt(1)==="<"){let i=this.pos+2,ch=this.buffer[i];for(;!isEmpty2(ch)&&ch!==">";)ch=this.buffer[++i];return yield*this.pushToIndex(ch===">"?i+1:i,!1)}else{let i=this.pos+1,ch=this.buffer[i];for(;ch;)if(tagChars.has(ch))ch=this.buffer[++i];else if(ch==="%"&&hexDigits.has(this.buffer[i+1])&&hexDigits.has(this.buffer[i+2]))ch=this.buffer[i+=3];else break;return yield*this.pushToIndex(i,!1)}}*pushNewline(){let ch=this.buffer[this.pos];return ch===`
`?yield*this.pushCount(1):ch==="\r"&&this.charAt(1)===`
`?yield*this.pushCount(2):0}*pushSpaces(allowTabs){let i=this.pos-1,ch;do ch=this.buffer[++i];while(ch===" "||allowTabs&&ch==="	");let n=i-this.pos;return n>0&&(yield this.buffer.substr(this.pos,n),this.pos=i),n}*pushUntil(test){let i=this.pos,ch=this.buffer[i];for(;!test(ch);)ch=this.buffer[++i];return yield*this.pushToIndex(i,!1)}};exports2.Lexer=Lexer3}});var require_line_counter=__commonJS({"node_modules/yaml/dist/parse/line-counter.js"(exports2){"use strict";var LineCounter2=class{constructor(){this.lineStarts=[],this.addNewLine=offset=>this.lineStarts.push(offset),this.linePos=offset=>{let low=0,high=this.lineStarts.length;for(;low<high;){let mid=low+high>>1;this.lineStarts[mid]<offset?low=mid+1:high=mid}if(this.lineStarts[low]===offset)return{line:low+1,col:1};if(low===0)return{line:0,col:offset};let start=this.lineStarts[low-1];return{line:low,col:offset-start+1}}}};exports2.LineCounter=LineCounter2}});var require_parser=__commonJS({"node_modules/yaml/dist/parse/parser.js"(exports2){"use strict";var node_process=require("process"),cst=require_cst(),lexer=require_lexer();function includesToken(list2,type){for(let i=0;i<list2.length;++i)if(list2[i].type===type)return!0;return!1}function findNonEmptyIndex(list2){for(let i=0;i<list2.length;++i)switch(list2[i].type){case"space":case"comment":case"newline":break;default:return i}return-1}function isFlowToken(token){switch(token?.type){case"alias":case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":case"flow-collection":return!0;default:return!1}}function getPrevProps(parent){switch(parent.type){case"document":return parent.start;case"block-map":{let it=parent.items[parent.items.length-1];return it.sep??it.start}case"block-seq":return parent.items[parent.items.length-1].start;default:return[]}}function getFirstKeyStartProps(prev){if(prev.length===0)return[];let i=prev.length;loop:for(;--i>=0;)switch(prev[i].type){case"doc-start":case"explicit-key-ind":case"map-value-ind":case"seq-item-ind":case"newline":break loop}for(;prev[++i]?.type==="space";);return prev.splice(i,prev.length)}function arrayPushArray(target,source){if(source.length<1e5)Array.prototype.push.apply(target,source);else for(let i=0;i<source.length;++i)target.push(source[i])}function fixFlowSeqItems(fc){if(fc.start.type==="flow-seq-start")for(let it of fc.items)it.sep&&!it.value&&!includesToken(it.start,"explicit-key-ind")&&!includesToken(it.sep,"map-value-ind")&&(it.key&&(it.value=it.key),delete it.key,isFlowToken(it.value)?it.value.end?arrayPushArray(it.value.end,it.sep):it.value.end=it.sep:arrayPushArray(it.start,it.sep),delete it.sep)}var Parser2=class{constructor(onNewLine){this.atNewLine=!0,this.atScalar=!1,this.indent=0,this.offset=0,this.onKeyLine=!1,this.stack=[],this.source="",this.type="",this.lexer=new lexer.Lexer,this.onNewLine=onNewLine}*parse(source,incomplete=!1){this.onNewLine&&this.offset===0&&this.onNewLine(0);for(let lexeme of this.lexer.lex(source,incomplete))yield*this.next(lexeme);incomplete||(yield*this.end())}*next(source){if(this.source=source,node_process.env.LOG_TOKENS&&console.log("|",cst.prettyToken(source)),this.atScalar){this.atScalar=!1,yield*this.step(),this.offset+=source.length;return}let type=cst.tokenType(source);if(type)if(type==="scalar")this.atNewLine=!1,this.atScalar=!0,this.type="scalar";else{switch(this.type=type,yield*this.step(),type){case"newline":this.atNewLine=!0,this.indent=0,this.onNewLine&&this.onNewLine(this.offset+source.length);break;case"space":this.atNewLine&&source[0]===" "&&(this.indent+=source.length);break;case"explicit-key-ind":case"map-value-ind":case"seq-item-ind":this.atNewLine&&(this.indent+=source.length);break;case"doc-mode":case"flow-error-end":return;default:this.atNewLine=!1}this.offset+=source.length}else{let message=`Not a YAML token: ${source}`;yield*this.pop({type:"error",offset:this.offset,message,source}),this.offset+=source.length}}*end(){for(;this.stack.length>0;)yield*this.pop()}get sourceToken(){return{type:this.type,offset:this.offset,indent:this.indent,source:this.source}}*step(){let top=this.peek(1);if(this.type==="doc-end"&&top?.type!=="doc-end"){for(;this.stack.length>0;)yield*this.pop();this.stack.push({type:"doc-end",offset:this.offset,source:this.source});return}if(!top)return yield*this.stream();switch(top.type){case"document":return yield*this.document(top);case"alias":case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":return yield*this.scalar(top);case"block-scalar":return yield*this.blockScalar(top);case"block-map":return yield*this.blockMap(top);case"block-seq":return yield*this.blockSequence(top);case"flow-collection":return yield*this.flowCollection(top);case"doc-end":return yield*this.documentEnd(top)}yield*this.pop()}peek(n){return this.stack[this.stack.length-n]}*pop(error2){let token=error2??this.stack.pop();if(!token)yield{type:"error",offset:this.offset,source:"",message:"Tried to pop an empty stack"};else if(this.stack.length===0)yield token;else{let top=this.peek(1);switch(token.type==="block-scalar"?token.indent="indent"in top?top.indent:0:token.type==="flow-collection"&&top.type==="document"&&(token.indent=0),token.type==="flow-collection"&&fixFlowSeqItems(token),top.type){case"document":top.value=token;break;case"block-scalar":top.props.push(token);break;case"block-map":{let it=top.items[top.items.length-1];if(it.value){top.items.push({start:[],key:token,sep:[]}),this.onKeyLine=!0;return}else if(it.sep)it.value=token;else{Object.assign(it,{key:token,sep:[]}),this.onKeyLine=!it.explicitKey;return}break}case"block-seq":{let it=top.items[top.items.length-1];it.value?top.items.push({start:[],value:token}):it.value=token;break}case"flow-collection":{let it=top.items[top.items.length-1];!it||it.value?top.items.push({start:[],key:token,sep:[]}):it.sep?it.value=token:Object.assign(it,{key:token,sep:[]});return}default:yield*this.pop(),yield*this.pop(token)}if((top.type==="document"||top.type==="block-map"||top.type==="block-seq")&&(token.type==="block-map"||token.type==="block-seq")){let last2=token.items[token.items.length-1];last2&&!last2.sep&&!last2.value&&last2.start.length>0&&findNonEmptyIndex(last2.start)===-1&&(token.indent===0||last2.start.every(st=>st.type!=="comment"||st.indent<token.indent))&&(top.type==="document"?top.end=last2.start:top.items.push({start:last2.start}),token.items.splice(-1,1))}}}*stream(){switch(this.type){case"directive-line":yield{type:"directive",offset:this.offset,source:this.source};return;case"byte-order-mark":case"space":case"comment":case"newline":yield this.sourceToken;return;case"doc-mode":case"doc-start":{let doc={type:"document",offset:this.offset,start:[]};this.type==="doc-start"&&doc.start.push(this.sourceToken),this.stack.push(doc);return}}yield{type:"error",offset:this.offset,message:`Unexpected ${this.type} token in YAML stream`,source:this.source}}*document(doc){if(doc.value)return yield*this.lineEnd(doc);switch(this.type){case"doc-start":{findNonEmptyIndex(doc.start)!==-1?(yield*this.pop(),yield*this.step()):doc.start.push(this.sourceToken);return}case"anchor":case"tag":case"space":case"comment":case"newline":doc.start.push(this.sourceToken);return}let bv=this.startBlockValue(doc);bv?this.stack.push(bv):yield{type:"error",offset:this.offset,message:`Unexpected ${this.type} token in YAML document`,source:this.source}}*scalar(scalar){if(this.type==="map-value-ind"){let prev=getPrevProps(this.peek(2)),start=getFirstKeyStartProps(prev),sep;scalar.end?(sep=scalar.end,sep.push(this.sourceToken),delete scalar.end):sep=[this.sourceToken];let map={type:"block-map",offset:scalar.offset,indent:scalar.indent,items:[{start,key:scalar,sep}]};this.onKeyLine=!0,this.stack[this.stack.length-1]=map}else yield*this.lineEnd(scalar)}*blockScalar(scalar){switch(this.type){case"space":case"comment":case"newline":scalar.props.push(this.sourceToken);return;case"scalar":if(scalar.source=this.source,this.atNewLine=!0,this.indent=0,this.onNewLine){let nl=this.source.indexOf(`
`)+1;for(;nl!==0;)this.onNewLine(this.offset+nl),nl=this.source.indexOf(`
`,nl)+1}yield*this.pop();break;default:yield*this.pop(),yield*this.step()}}*blockMap(map){let it=map.items[map.items.length-1];switch(this.type){case"newline":if(this.onKeyLine=!1,it.value){let end="end"in it.value?it.value.end:void 0;(Array.isArray(end)?end[end.length-1]:void 0)?.type==="comment"?end?.push(this.sourceToken):map.items.push({start:[this.sourceToken]})}else it.sep?it.sep.push(this.sourceToken):it.start.push(this.sourceToken);return;case"space":case"comment":if(it.value)map.items.push({start:[this.sourceToken]});else if(it.sep)it.sep.push(this.sourceToken);else{if(this.atIndentedComment(it.start,map.indent)){let end=map.items[map.items.length-2]?.value?.end;if(Array.isArray(end)){arrayPushArray(end,it.start),end.push(this.sourceToken),map.items.pop();return}}it.start.push(this.sourceToken)}return}if(this.indent>=map.indent){let atMapIndent=!this.onKeyLine&&this.indent===map.indent,atNextItem=atMapIndent&&(it.sep||it.explicitKey)&&this.type!=="seq-item-ind",start=[];if(atNextItem&&it.sep&&!it.value){let nl=[];for(let i=0;i<it.sep.length;++i){let st=it.sep[i];switch(st.type){case"newline":nl.push(i);break;case"space":break;case"comment":st.indent>map.indent&&(nl.length=0);break;default:nl.length=0}}nl.length>=2&&(start=it.sep.splice(nl[1]))}switch(this.type){case"anchor":case"tag":atNextItem||it.value?(start.push(this.sourceToken),map.items.push({start}),this.onKeyLine=!0):it.sep?it.sep.push(this.sourceToken):it.start.push(this.sourceToken);return;case"explicit-key-ind":!it.sep&&!it.explicitKey?(it.start.push(this.sourceToken),it.explicitKey=!0):atNextItem||it.value?(start.push(this.sourceToken),map.items.push({start,explicitKey:!0})):this.stack.push({type:"block-map",offset:this.offset,indent:this.indent,items:[{start:[this.sourceToken],explicitKey:!0}]}),this.onKeyLine=!0;return;case"map-value-ind":if(it.explicitKey)if(it.sep)if(it.value)map.items.push({start:[],key:null,sep:[this.sourceToken]});else if(includesToken(it.sep,"map-value-ind"))this.stack.push({type:"block-map",offset:this.offset,indent:this.indent,items:[{start,key:null,sep:[this.sourceToken]}]});else if(isFlowToken(it.key)&&!includesToken(it.sep,"newline")){let start2=getFirstKeyStartProps(it.start),key2=it.key,sep=it.sep;sep.push(this.sourceToken),delete it.key,delete it.sep,this.stack.push({type:"block-map",offset:this.offset,indent:this.indent,items:[{start:start2,key:key2,sep}]})}else start.length>0?it.sep=it.sep.concat(start,this.sourceToken):it.sep.push(this.sourceToken);else if(includesToken(it.start,"newline"))Object.assign(it,{key:null,sep:[this.sourceToken]});else{let start2=getFirstKeyStartProps(it.start);this.stack.push({type:"block-map",offset:this.offset,indent:this.indent,items:[{start:start2,key:null,sep:[this.sourceToken]}]})}else it.sep?it.value||atNextItem?map.items.push({start,key:null,sep:[this.sourceToken]}):includesToken(it.sep,"map-value-ind")?this.stack.push({type:"block-map",offset:this.offset,indent:this.indent,items:[{start:[],key:null,sep:[this.sourceToken]}]}):it.sep.push(this.sourceToken):Object.assign(it,{key:null,sep:[this.sourceToken]});this.onKeyLine=!0;return;case"alias":case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":{let fs=this.flowScalar(this.type);atNextItem||it.value?(map.items.push({start,key:fs,sep:[]}),this.onKeyLine=!0):it.sep?this.stack.push(fs):(Object.assign(it,{key:fs,sep:[]}),this.onKeyLine=!0);return}default:{let bv=this.startBlockValue(map);if(bv){if(bv.type==="block-seq"){if(!it.explicitKey&&it.sep&&!includesToken(it.sep,"newline")){yield*this.pop({type:"error",offset:this.offset,message:"Unexpected block-seq-ind on same line with key",source:this.source});return}}else atMapIndent&&map.items.push({start});this.stack.push(bv);return}}}}yield*this.pop(),yield*this.step()}*blockSequence(seq){let it=seq.items[seq.items.length-1];switch(this.type){case"newline":if(it.value){let end="end"in it.value?it.value.end:void 0;(Array.isArray(end)?end[end.length-1]:void 0)?.type==="comment"?end?.push(this.sourceToken):seq.items.push({start:[this.sourceToken]})}else it.start.push(this.sourceToken);return;case"space":case"comment":if(it.value)seq.items.push({start:[this.sourceToken]});else{if(this.atIndentedComment(it.start,seq.indent)){let end=seq.items[seq.items.length-2]?.value?.end;if(Array.isArray(end)){arrayPushArray(end,it.start),end.push(this.sourceToken),seq.items.pop();return}}it.start.push(this.sourceToken)}return;case"anchor":case"tag":if(it.value||this.indent<=seq.indent)break;it.start.push(this.sourceToken);return;case"seq-item-ind":if(this.indent!==seq.indent)break;it.value||includesToken(it.start,"seq-item-ind")?seq.items.push({start:[this.sourceToken]}):it.start.push(this.sourceToken);return}if(this.indent>seq.indent){let bv=this.startBlockValue(seq);if(bv){this.stack.push(bv);return}}yield*this.pop(),yield*this.step()}*flowCollection(fc){let it=fc.items[fc.items.length-1];if(this.type==="flow-error-end"){let top;do yield*this.pop(),top=this.peek(1);while(top?.type==="flow-collection")}else if(fc.end.length===0){switch(this.type){case"comma":case"explicit-key-ind":!it||it.sep?fc.items.push({start:[this.sourceToken]}):it.start.push(this.sourceToken);return;case"map-value-ind":!it||it.value?fc.items.push({start:[],key:null,sep:[this.sourceToken]}):it.sep?it.sep.push(this.sourceToken):Object.assign(it,{key:null,sep:[this.sourceToken]});return;case"space":case"comment":case"newline":case"anchor":case"tag":!it||it.value?fc.items.push({start:[this.sourceToken]}):it.sep?it.sep.push(this.sourceToken):it.start.push(this.sourceToken);return;case"alias":case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":{let fs=this.flowScalar(this.type);!it||it.value?fc.items.push({start:[],key:fs,sep:[]}):it.sep?this.stack.push(fs):Object.assign(it,{key:fs,sep:[]});return}case"flow-map-end":case"flow-seq-end":fc.end.push(this.sourceToken);return}let bv=this.startBlockValue(fc);bv?this.stack.push(bv):(yield*this.pop(),yield*this.step())}else{let parent=this.peek(2);if(parent.type==="block-map"&&(this.type==="map-value-ind"&&parent.indent===fc.indent||this.type==="newline"&&!parent.items[parent.items.length-1].sep))yield*this.pop(),yield*this.step();else if(this.type==="map-value-ind"&&parent.type!=="flow-collection"){let prev=getPrevProps(parent),start=getFirstKeyStartProps(prev);fixFlowSeqItems(fc);let sep=fc.end.splice(1,fc.end.length);sep.push(this.sourceToken);let map={type:"block-map",offset:fc.offset,indent:fc.indent,items:[{start,key:fc,sep}]};this.onKeyLine=!0,this.stack[this.stack.length-1]=map}else yield*this.lineEnd(fc)}}flowScalar(type){if(this.onNewLine){let nl=this.source.indexOf(`
`)+1;for(;nl!==0;)this.onNewLine(this.offset+nl),nl=this.source.indexOf(`
`,nl)+1}return{type,offset:this.offset,indent:this.indent,source:this.source}}startBlockValue(parent){switch(this.type){case"alias":case"scalar":case"single-quoted-scalar":case"double-quoted-scalar":return this.flowScalar(this.type);case"block-scalar-header":return{type:"block-scalar",offset:this.offset,indent:this.indent,props:[this.sourceToken],source:""};case"flow-map-start":case"flow-seq-start":return{type:"flow-collection",offset:this.offset,indent:this.indent,start:this.sourceToken,items:[],end:[]};case"seq-item-ind":return{type:"block-seq",offset:this.offset,indent:this.indent,items:[{start:[this.sourceToken]}]};case"explicit-key-ind":{this.onKeyLine=!0;let prev=getPrevProps(parent),start=getFirstKeyStartProps(prev);return start.push(this.sourceToken),{type:"block-map",offset:this.offset,indent:this.indent,items:[{start,explicitKey:!0}]}}case"map-value-ind":{this.onKeyLine=!0;let prev=getPrevProps(parent),start=getFirstKeyStartProps(prev);return{type:"block-map",offset:this.offset,indent:this.indent,items:[{start,key:null,sep:[this.sourceToken]}]}}}return null}atIndentedComment(start,indent){return this.type!=="comment"||this.indent<=indent?!1:start.every(st=>st.type==="newline"||st.type==="space")}*documentEnd(docEnd){this.type!=="doc-mode"&&(docEnd.end?docEnd.end.push(this.sourceToken):docEnd.end=[this.sourceToken],this.type==="newline"&&(yield*this.pop()))}*lineEnd(token){switch(this.type){case"comma":case"doc-start":case"doc-end":case"flow-seq-end":case"flow-map-end":case"map-value-ind":yield*this.pop(),yield*this.step();break;case"newline":this.onKeyLine=!1;default:token.end?token.end.push(this.sourceToken):token.end=[this.sourceToken],this.type==="newline"&&(yield*this.pop())}}};exports2.Parser=Parser2}});var require_public_api=__commonJS({"node_modules/yaml/dist/public-api.js"(exports2){"use strict";var composer=require_composer(),Document=require_Document(),errors=require_errors(),log=require_log(),identity=require_identity(),lineCounter=require_line_counter(),parser=require_parser();function parseOptions(options3){let prettyErrors=options3.prettyErrors!==!1;return{lineCounter:options3.lineCounter||prettyErrors&&new lineCounter.LineCounter||null,prettyErrors}}function parseAllDocuments(source,options3={}){let{lineCounter:lineCounter2,prettyErrors}=parseOptions(options3),parser$1=new parser.Parser(lineCounter2?.addNewLine),composer$1=new composer.Composer(options3),docs=Array.from(composer$1.compose(parser$1.parse(source)));if(prettyErrors&&lineCounter2)for(let doc of docs)doc.errors.forEach(errors.prettifyError(source,lineCounter2)),doc.warnings.forEach(errors.prettifyError(source,lineCounter2));return docs.length>0?docs:Object.assign([],{empty:!0},composer$1.streamInfo())}function parseDocument(source,options3={}){let{lineCounter:lineCounter2,prettyErrors}=parseOptions(options3),parser$1=new parser.Parser(lineCounter2?.addNewLine),composer$1=new composer.Composer(options3),doc=null;for(let _doc of composer$1.compose(parser$1.parse(source),!0,source.length))if(!doc)doc=_doc;else if(doc.options.logLevel!=="silent"){doc.errors.push(new errors.YAMLParseError(_doc.range.slice(0,2),"MULTIPLE_DOCS","Source contains multiple documents; please use YAML.parseAllDocuments()"));break}return prettyErrors&&lineCounter2&&(doc.errors.forEach(errors.prettifyError(source,lineCounter2)),doc.warnings.forEach(errors.prettifyError(source,lineCounter2))),doc}function parse2(src,reviver,options3){let _reviver;typeof reviver=="function"?_reviver=reviver:options3===void 0&&reviver&&typeof reviver=="object"&&(options3=reviver);let doc=parseDocument(src,options3);if(!doc)return null;if(doc.warnings.forEach(warning=>log.warn(doc.options.logLevel,warning)),doc.errors.length>0){if(doc.options.logLevel!=="silent")throw doc.errors[0];doc.errors=[]}return doc.toJS(Object.assign({reviver:_reviver},options3))}function stringify(value,replacer,options3){let _replacer=null;if(typeof replacer=="function"||Array.isArray(replacer)?_replacer=replacer:options3===void 0&&replacer&&(options3=replacer),typeof options3=="string"&&(options3=options3.length),typeof options3=="number"){let indent=Math.round(options3);options3=indent<1?void 0:indent>8?{indent:8}:{indent}}if(value===void 0){let{keepUndefined}=options3??replacer??{};if(!keepUndefined)return}return identity.isDocument(value)&&!_replacer?value.toString(options3):new Document.Document(value,_replacer,options3).toString(options3)}exports2.parse=parse2;exports2.parseAllDocuments=parseAllDocuments;exports2.parseDocument=parseDocument;exports2.stringify=stringify}});var require_dist=__commonJS({"node_modules/yaml/dist/index.js"(exports2){"use strict";var composer=require_composer(),Document=require_Document(),Schema=require_Schema(),errors=require_errors(),Alias=require_Alias(),identity=require_identity(),Pair=require_Pair(),Scalar=require_Scalar(),YAMLMap=require_YAMLMap(),YAMLSeq=require_YAMLSeq(),cst=require_cst(),lexer=require_lexer(),lineCounter=require_line_counter(),parser=require_parser(),publicApi=require_public_api(),visit2=require_visit();exports2.Composer=composer.Composer;exports2.Document=Document.Document;exports2.Schema=Schema.Schema;exports2.YAMLError=errors.YAMLError;exports2.YAMLParseError=errors.YAMLParseError;exports2.YAMLWarning=errors.YAMLWarning;exports2.Alias=Alias.Alias;exports2.isAlias=identity.isAlias;exports2.isCollection=identity.isCollection;exports2.isDocument=identity.isDocument;exports2.isMap=identity.isMap;exports2.isNode=identity.isNode;exports2.isPair=identity.isPair;exports2.isScalar=identity.isScalar;exports2.isSeq=identity.isSeq;exports2.Pair=Pair.Pair;exports2.Scalar=Scalar.Scalar;exports2.YAMLMap=YAMLMap.YAMLMap;exports2.YAMLSeq=YAMLSeq.YAMLSeq;exports2.CST=cst;exports2.Lexer=lexer.Lexer;exports2.LineCounter=lineCounter.LineCounter;exports2.Parser=parser.Parser;exports2.parse=publicApi.parse;exports2.parseAllDocuments=publicApi.parseAllDocuments;exports2.parseDocument=publicApi.parseDocument;exports2.stringify=publicApi.stringify;exports2.visit=visit2.visit;exports2.visitAsync=visit2.visitAsync}});var index_exports={};__export(index_exports,{ControlPlane:()=>ControlPlane,parseCluster:()=>parseCluster});module.exports=__toCommonJS(index_exports);var util_exports={};__export(util_exports,{BIGINT_FORMAT_RANGES:()=>BIGINT_FORMAT_RANGES,CONSTANT_CATCH:()=>CONSTANT_CATCH,Class:()=>Class,NUMBER_FORMAT_RANGES:()=>NUMBER_FORMAT_RANGES,aborted:()=>aborted,allowsEval:()=>allowsEval,assert:()=>assert,assertEqual:()=>assertEqual,assertIs:()=>assertIs,assertNever:()=>assertNever,assertNotEqual:()=>assertNotEqual,assignProp:()=>assignProp,attachSchema:()=>attachSchema,base64ToUint8Array:()=>base64ToUint8Array,base64urlToUint8Array:()=>base64urlToUint8Array,cached:()=>cached,captureStackTrace:()=>captureStackTrace,cleanEnum:()=>cleanEnum,cleanRegex:()=>cleanRegex,clone:()=>clone,cloneDef:()=>cloneDef,codePointLength:()=>codePointLength,constantCatch:()=>constantCatch,createTransparentProxy:()=>createTransparentProxy,defineLazy:()=>defineLazy,defineLazyInternal:()=>defineLazyInternal,derived:()=>derived,esc:()=>esc,escapeRegex:()=>escapeRegex,explicitlyAborted:()=>explicitlyAborted,extend:()=>extend,finalizeIssue:()=>finalizeIssue,floatSafeRemainder:()=>floatSafeRemainder,getElementAtPath:()=>getElementAtPath,getEnumValues:()=>getEnumValues,getLengthableOrigin:()=>getLengthableOrigin,getParsedType:()=>getParsedType,getSizableOrigin:()=>getSizableOrigin,hexToUint8Array:()=>hexToUint8Array,hide:()=>hide,installLazyProp:()=>installLazyProp,isObject:()=>isObject,isPlainObject:()=>isPlainObject,issue:()=>issue,joinValues:()=>joinValues,jsonStringifyReplacer:()=>jsonStringifyReplacer,members:()=>members,merge:()=>merge,mergeDefs:()=>mergeDefs,normalizeParams:()=>normalizeParams,nullish:()=>nullish,numKeys:()=>numKeys,objectClone:()=>objectClone,omit:()=>omit,optionalKeys:()=>optionalKeys,own:()=>own,parsedType:()=>parsedType,partial:()=>partial,pick:()=>pick,prefixIssues:()=>prefixIssues,primitiveTypes:()=>primitiveTypes,promiseAllObject:()=>promiseAllObject,propertyKeyTypes:()=>propertyKeyTypes,randomString:()=>randomString,rawShape:()=>rawShape,required:()=>required,safeExtend:()=>safeExtend,shallowClone:()=>shallowClone,sizeCaps:()=>sizeCaps,slugify:()=>slugify,stringifyPrimitive:()=>stringifyPrimitive,toZod:()=>toZod,uint8ArrayToBase64:()=>uint8ArrayToBase64,uint8ArrayToBase64url:()=>uint8ArrayToBase64url,uint8ArrayToHex:()=>uint8ArrayToHex,unwrapMessage:()=>unwrapMessage});function assertEqual(val){return val}function assertNotEqual(val){return val}function toZod(){return schema17=>schema17}function assertIs(_arg){}function assertNever(_x){throw new Error("Unexpected value in exhaustive check")}function assert(_){}function getEnumValues(entries){let numericValues=Object.values(entries).filter(v=>typeof v=="number");return Object.entries(entries).filter(([k,_])=>numericValues.indexOf(+k)===-1).map(([_,v])=>v)}function joinValues(array2,separator="|"){return array2.map(val=>stringifyPrimitive(val)).join(separator)}function jsonStringifyReplacer(_,value){return typeof value=="bigint"?value.toString():value}var Cached=class{constructor(getter){this._getter=getter,this._value=void 0}get value(){let getter=this._getter;return getter!==void 0&&(this._value=getter(),this._getter=void 0),this._value}};function cached(getter){return new Cached(getter)}function nullish(input){return input==null}function cleanRegex(source){let start=source.startsWith("^")?1:0,end=source.endsWith("$")?source.length-1:source.length;return source.slice(start,end)}function floatSafeRemainder(val,step){let ratio=val/step,roundedRatio=Math.round(ratio),tolerance2=4*Number.EPSILON*Math.max(Math.abs(ratio),1);return Math.abs(ratio-roundedRatio)<tolerance2?0:ratio-roundedRatio}var EVALUATING=Symbol("evaluating");function defineLazy(object2,key2,getter){let value;Object.defineProperty(object2,key2,{get(){if(value!==EVALUATING)return value===void 0&&(value=EVALUATING,value=getter()),value},set(v){Object.defineProperty(object2,key2,{value:v})},configurable:!0})}function objectClone(obj){return Object.create(Object.getPrototypeOf(obj),Object.getOwnPropertyDescriptors(obj))}function assignProp(target,prop,value){Object.defineProperty(target,prop,{value,writable:!0,enumerable:!0,configurable:!0})}function rawShape(def){let desc=Object.getOwnPropertyDescriptor(def,"shape");return desc?.get?desc.get.raw:desc?.value}function sourceShape(schema17){return rawShape(schema17._zod.def)??schema17._zod.def.shape}function deferProp(target,key2,getter){Object.defineProperty(target,key2,{get(){let value=getter();return assignProp(this,key2,value),value},enumerable:!0,configurable:!0})}function putProp(target,key2,value){key2 in target?assignProp(target,key2,value):target[key2]=value}function mirrorShape(target,source,keys2,wrap){let raw=sourceShape(source);for(let key2 of keys2){let desc=Object.getOwnPropertyDescriptor(raw,key2);desc.enumerable&&(desc.get?deferProp(target,key2,()=>{let value=source._zod.def.shape[key2];return wrap?wrap(value,key2):value}):putProp(target,key2,wrap?wrap(desc.value,key2):desc.value))}}function mirrorProps(target,source){for(let key2 of Reflect.ownKeys(source)){let desc=Object.getOwnPropertyDescriptor(source,key2);desc.enumerable&&(desc.get?deferProp(target,key2,()=>source[key2]):putProp(target,key2,desc.value))}}function mergeDefs(...defs){let mergedDescriptors={};for(let def of defs){let descriptors=Object.getOwnPropertyDescriptors(def);Object.assign(mergedDescriptors,descriptors)}return Object.defineProperties({},mergedDescriptors)}function cloneDef(schema17){return mergeDefs(schema17._zod.def)}function getElementAtPath(obj,path){return path?path.reduce((acc,key2)=>acc?.[key2],obj):obj}function promiseAllObject(promisesObj){let keys2=Object.keys(promisesObj),promises=keys2.map(key2=>promisesObj[key2]);return Promise.all(promises).then(results=>{let resolvedObj={};for(let i=0;i<keys2.length;i++)resolvedObj[keys2[i]]=results[i];return resolvedObj})}function randomString(length=10){let chars="abcdefghijklmnopqrstuvwxyz",str="";for(let i=0;i<length;i++)str+=chars[Math.floor(Math.random()*chars.length)];return str}function esc(str){return JSON.stringify(str)}function slugify(input){return input.toLowerCase().trim().replace(/[^\w\s-]/g,"").replace(/[\s_-]+/g,"-").replace(/^-+|-+$/g,"")}var captureStackTrace="captureStackTrace"in Error?Error.captureStackTrace:(..._args)=>{};function isObject(data){return typeof data=="object"&&data!==null&&!Array.isArray(data)}var allowsEval=cached(()=>{if(globalConfig.jitless||typeof navigator<"u"&&navigator?.userAgent?.includes("Cloudflare"))return!1;try{let F=Function;return new F(""),!0}catch{return!1}});function isPlainObject(o){if(isObject(o)===!1)return!1;let ctor=o.constructor;if(ctor===void 0||typeof ctor!="function")return!0;let prot=ctor.prototype;return!(isObject(prot)===!1||Object.prototype.hasOwnProperty.call(prot,"isPrototypeOf")===!1)}function shallowClone(o){return isPlainObject(o)?{...o}:Array.isArray(o)?[...o]:o instanceof Map?new Map(o):o instanceof Set?new Set(o):o}function numKeys(data){let keyCount=0;for(let key2 in data)Object.prototype.hasOwnProperty.call(data,key2)&&keyCount++;return keyCount}var getParsedType=data=>{let t=typeof data;switch(t){case"undefined":return"undefined";case"string":return"string";case"number":return Number.isNaN(data)?"nan":"number";case"boolean":return"boolean";case"function":return"function";case"bigint":return"bigint";case"symbol":return"symbol";case"object":return Array.isArray(data)?"array":data===null?"null":data.then&&typeof data.then=="function"&&data.catch&&typeof data.catch=="function"?"promise":typeof Map<"u"&&data instanceof Map?"map":typeof Set<"u"&&data instanceof Set?"set":typeof Date<"u"&&data instanceof Date?"date":typeof File<"u"&&data instanceof File?"file":"object";default:throw new Error(`Unknown data type: ${t}`)}},propertyKeyTypes=new Set(["string","number","symbol"]),primitiveTypes=new Set(["string","number","bigint","boolean","symbol","undefined"]);function escapeRegex(str){return str.replace(/[.*+?^${}()|[\]\\]/g,"\\$&")}function clone(inst,def,params){let cl=new inst._zod.constr(def??inst._zod.def);return(!def||params?.parent)&&(cl._zod.parent=inst),cl}function normalizeParams(_params){let params=_params;if(!params)return{};if(typeof params=="string")return{error:()=>params};if(params?.message!==void 0){if(params?.error!==void 0)throw new Error("Cannot specify both `message` and `error` params");params.error=params.message}return delete params.message,typeof params.error=="string"?{...params,error:()=>params.error}:params}function createTransparentProxy(getter){let target;return new Proxy({},{get(_,prop,receiver){return target??(target=getter()),Reflect.get(target,prop,receiver)},set(_,prop,value,receiver){return target??(target=getter()),Reflect.set(target,prop,value,receiver)},has(_,prop){return target??(target=getter()),Reflect.has(target,prop)},deleteProperty(_,prop){return target??(target=getter()),Reflect.deleteProperty(target,prop)},ownKeys(_){return target??(target=getter()),Reflect.ownKeys(target)},getOwnPropertyDescriptor(_,prop){return target??(target=getter()),Reflect.getOwnPropertyDescriptor(target,prop)},defineProperty(_,prop,descriptor){return target??(target=getter()),Reflect.defineProperty(target,prop,descriptor)}})}function stringifyPrimitive(value){return typeof value=="bigint"?value.toString()+"n":typeof value=="string"?`"${value}"`:`${value}`}function optionalKeys(shape){return Object.keys(shape).filter(k=>shape[k]._zod.optin!==void 0&&shape[k]._zod.optout==="optional")}var NUMBER_FORMAT_RANGES={safeint:[Number.MIN_SAFE_INTEGER,Number.MAX_SAFE_INTEGER],int32:[-2147483648,2147483647],uint32:[0,4294967295],float32:[-34028234663852886e22,34028234663852886e22],float64:[-Number.MAX_VALUE,Number.MAX_VALUE]},BIGINT_FORMAT_RANGES={int64:[BigInt("-9223372036854775808"),BigInt("9223372036854775807")],uint64:[BigInt(0),BigInt("18446744073709551615")]};function pick(schema17,mask){let currDef=schema17._zod.def,checks=currDef.checks;if(checks&&checks.length>0)throw new Error(".pick() cannot be used on object schemas containing refinements");let newShape={};return mirrorShape(newShape,schema17,maskedKeys(schema17,mask)),clone(schema17,mergeDefs(currDef,{shape:newShape,checks:[]}))}function maskedKeys(schema17,mask){let raw=sourceShape(schema17),keys2=[];for(let key2 of Reflect.ownKeys(mask)){if(!Object.getOwnPropertyDescriptor(raw,key2)?.enumerable)throw new Error(`Unrecognized key: "${String(key2)}"`);mask[key2]&&keys2.push(key2)}return keys2}function omit(schema17,mask){let currDef=schema17._zod.def,checks=currDef.checks;if(checks&&checks.length>0)throw new Error(".omit() cannot be used on object schemas containing refinements");let omitted=new Set(maskedKeys(schema17,mask)),newShape={};return mirrorShape(newShape,schema17,Reflect.ownKeys(sourceShape(schema17)).filter(key2=>!omitted.has(key2))),clone(schema17,mergeDefs(currDef,{shape:newShape,checks:[]}))}function extend(schema17,shape){if(!isPlainObject(shape))throw new Error("Invalid input to extend: expected a plain object");let checks=schema17._zod.def.checks;if(checks&&checks.length>0){let existingShape=sourceShape(schema17);for(let key2 of Reflect.ownKeys(shape))if(Object.getOwnPropertyDescriptor(existingShape,key2)!==void 0)throw new Error("Cannot overwrite keys on object schemas containing refinements. Use `.safeExtend()` instead.")}return clone(schema17,mergeDefs(schema17._zod.def,{shape:extended(schema17,shape)}))}function extended(schema17,shape){let newShape={};return mirrorShape(newShape,schema17,Reflect.ownKeys(sourceShape(schema17))),mirrorProps(newShape,shape),newShape}function safeExtend(schema17,shape){if(!isPlainObject(shape))throw new Error("Invalid input to safeExtend: expected a plain object");return clone(schema17,mergeDefs(schema17._zod.def,{shape:extended(schema17,shape)}))}function merge(a,b){if(!b?._zod?.def)throw new Error("Invalid input to merge: expected an object schema. To merge a plain shape, use `.extend()`.");if(a._zod.def.checks?.length)throw new Error(".merge() cannot be used on object schemas containing refinements. Use .safeExtend() instead.");let newShape={};mirrorShape(newShape,a,Reflect.ownKeys(sourceShape(a))),mirrorShape(newShape,b,Reflect.ownKeys(sourceShape(b)));let def=mergeDefs(a._zod.def,{shape:newShape,get catchall(){return b._zod.def.catchall},checks:b._zod.def.checks??[]});return clone(a,def)}function partial(Class2,schema17,mask,name7="partial"){let checks=schema17._zod.def.checks;if(checks&&checks.length>0)throw new Error(`.${name7}() cannot be used on object schemas containing refinements`);let selected=mask?new Set(maskedKeys(schema17,mask)):void 0,newShape={};return mirrorShape(newShape,schema17,Reflect.ownKeys(sourceShape(schema17)),Class2&&((value,key2)=>selected&&!selected.has(key2)?value:new Class2({type:"optional",innerType:value}))),clone(schema17,mergeDefs(schema17._zod.def,{shape:newShape,checks:[]}))}function required(Class2,schema17,mask){let selected=mask?new Set(maskedKeys(schema17,mask)):void 0,newShape={};return mirrorShape(newShape,schema17,Reflect.ownKeys(sourceShape(schema17)),(value,key2)=>selected&&!selected.has(key2)?value:new Class2({type:"nonoptional",innerType:value})),clone(schema17,mergeDefs(schema17._zod.def,{shape:newShape}))}function aborted(x,startIndex=0){if(x.aborted===!0)return!0;for(let i=startIndex;i<x.issues.length;i++)if(x.issues[i]?.continue!==!0)return!0;return!1}function explicitlyAborted(x,startIndex=0){if(x.aborted===!0)return!0;for(let i=startIndex;i<x.issues.length;i++)if(x.issues[i]?.continue===!1)return!0;return!1}function prefixIssues(path,issues){return issues.map(iss=>{var _a3;return(_a3=iss).path??(_a3.path=[]),iss.path.unshift(path),iss})}function unwrapMessage(message){return typeof message=="string"?message:message?.message}function sizeCaps(defChecks){let caps=[];for(let ch of defChecks??[]){let d=ch._zod.def;if(!/_(length|size)$|_equals$/.test(d.check))break;let max=d.maximum??d.length??d.size;max>=0&&caps.push([max,ch])}return caps}function attachSchema(issues,start,inst){var _a3;for(let i=start;i<issues.length;i++)(_a3=issues[i]).schema??(_a3.schema=inst)}function finalizeIssue(iss,ctx,config2){var _a3;let traits=iss.inst?._zod?.traits;traits?.has("$ZodType")&&(traits.has("$ZodCheck")?(_a3=iss).schema??(_a3.schema=iss.inst):iss.schema=iss.inst);let schemaError=iss.schema!==iss.inst?iss.schema?._zod.def?.error:void 0,message=iss.message?iss.message:unwrapMessage(iss.inst?._zod.def?.error?.(iss))??unwrapMessage(schemaError?.(iss))??unwrapMessage(ctx?.error?.(iss))??unwrapMessage(config2.customError?.(iss))??unwrapMessage(config2.localeError?.(iss))??"Invalid input",full={};for(let k of Object.keys(iss))k==="inst"||k==="schema"||k==="continue"||k==="input"||k==="__proto__"||(full[k]=iss[k]);return full.path??(full.path=[]),full.message=message,ctx?.reportInput&&(full.input=iss.input),full}function getSizableOrigin(input){return input instanceof Set?"set":input instanceof Map?"map":input instanceof File?"file":"unknown"}var highSurrogate=/[\uD800-\uDBFF]/;function codePointLength(str){let units=str.length;if(!highSurrogate.test(str))return units;let count=units;for(let i=0;i<units-1;i++)(str.charCodeAt(i)&64512)===55296&&(str.charCodeAt(i+1)&64512)===56320&&(count--,i++);return count}function getLengthableOrigin(input){return Array.isArray(input)?"array":typeof input=="string"?"string":"unknown"}function parsedType(data){let t=typeof data;switch(t){case"number":return Number.isNaN(data)?"nan":"number";case"object":{if(data===null)return"null";if(Array.isArray(data))return"array";let obj=data;if(obj&&Object.getPrototypeOf(obj)!==Object.prototype&&"constructor"in obj&&obj.constructor)return obj.constructor.name}}return t}function issue(...args){let[iss,input,inst]=args;return typeof iss=="string"?{message:iss,code:"custom",input,inst}:{...iss}}function cleanEnum(obj){return Object.entries(obj).filter(([k,_])=>Number.isNaN(Number.parseInt(k,10))).map(el=>el[1])}function base64ToUint8Array(base642){let binaryString=atob(base642),bytes=new Uint8Array(binaryString.length);for(let i=0;i<binaryString.length;i++)bytes[i]=binaryString.charCodeAt(i);return bytes}function uint8ArrayToBase64(bytes){let binaryString="";for(let i=0;i<bytes.length;i++)binaryString+=String.fromCharCode(bytes[i]);return btoa(binaryString)}function base64urlToUint8Array(base64url2){let base642=base64url2.replace(/-/g,"+").replace(/_/g,"/"),padding="=".repeat((4-base642.length%4)%4);return base64ToUint8Array(base642+padding)}function uint8ArrayToBase64url(bytes){return uint8ArrayToBase64(bytes).replace(/\+/g,"-").replace(/\//g,"_").replace(/=/g,"")}function hexToUint8Array(hex){let cleanHex=hex.replace(/^0x/,"");if(cleanHex.length%2!==0)throw new Error("Invalid hex string length");let bytes=new Uint8Array(cleanHex.length/2);for(let i=0;i<cleanHex.length;i+=2)bytes[i/2]=Number.parseInt(cleanHex.slice(i,i+2),16);return bytes}function uint8ArrayToHex(bytes){return Array.from(bytes).map(b=>b.toString(16).padStart(2,"0")).join("")}var Class=class{constructor(..._args){}};function members(proto,table3){for(let key2 in table3){let desc=Object.getOwnPropertyDescriptor(table3,key2);desc.get?Object.defineProperty(proto,key2,{...desc,enumerable:!1}):defineBound(proto,key2,desc.value)}}function own(inst,key2,value,enumerable=!0){return Object.defineProperty(inst,key2,{configurable:!0,writable:!0,enumerable,value}),value}function hide(inst,key2,value){return own(inst,key2,value,!1)}function derived(computes,table3){for(let key2 in computes){let compute=computes[key2];Object.defineProperty(table3,key2,{configurable:!0,enumerable:!0,get(){return own(this,key2,compute(this))},set(value){own(this,key2,value)}})}return table3}function defineBound(proto,key2,fn){Object.defineProperty(proto,key2,{configurable:!0,get(){return this==null?fn:own(this,key2,fn.bind(this))},set(value){own(this,key2,value)}})}function claim(inst,sentinel){let proto=Object.getPrototypeOf(inst);return sentinel in proto?void 0:proto}var installing,broke=!1,breaker={configurable:!0,get(){broke=!0}};function defineLazyInternal(inst,key2,compute){let proto=Object.getPrototypeOf(inst._zod);if(key2 in proto&&installing!==inst._zod){installing=void 0;return}installing=inst._zod,Object.defineProperty(proto,key2,{configurable:!0,get(){Object.defineProperty(this,key2,breaker);let outer=broke;broke=!1;try{let value=compute(this);return broke?delete this[key2]:Object.defineProperty(this,key2,{configurable:!0,writable:!0,value}),broke=broke||outer,value}catch(err){throw delete this[key2],broke=broke||outer,err}},set(value){Object.defineProperty(this,key2,{configurable:!0,writable:!0,value})}})}function installLazyProp(inst,key2,make,enumerable){let proto=claim(inst,key2);proto&&Object.defineProperty(proto,key2,{configurable:!0,get(){let desc={configurable:!0,writable:!0,enumerable,value:void 0};return Object.defineProperty(this,key2,desc),desc.value=make(this),Object.defineProperty(this,key2,desc),desc.value},set(value){Object.defineProperty(this,key2,{configurable:!0,writable:!0,enumerable,value})}})}var CONSTANT_CATCH="~constantCatch";function constantCatch(value){let fn=()=>value;return fn[CONSTANT_CATCH]=!0,fn}var _a;var _zodDesc={value:void 0,enumerable:!1},_E="captureStackTrace"in Error?Error:null;function newError(Definition){let E=_E;if(E){let saved=E.stackTraceLimit;if(typeof saved=="number"){try{E.stackTraceLimit=0}catch{return _E=null,new Definition}try{return new Definition}finally{E.stackTraceLimit=saved}}}return new Definition}function $constructor(name7,initializer3,proto,params){let zodProto={};function Internals(def){this.def=def,this.constr=_,this.traits=new Set}Internals.prototype=zodProto;let protoMembers=proto,initialized=protoMembers&&new WeakSet;function init(inst,def){if(inst._zod){if(inst._zod.traits.has(name7))return}else{_zodDesc.value=new Internals(def);try{Object.defineProperty(inst,"_zod",_zodDesc)}finally{_zodDesc.value=void 0}}if(inst._zod.traits.add(name7),initializer3(inst,def),initialized){let own2=Object.getPrototypeOf(inst),ctorProto=inst._zod.constr.prototype,up=own2;for(;up&&up!==ctorProto;)up=Object.getPrototypeOf(up);let target=up??own2;initialized.has(target)||(initialized.add(target),members(target,protoMembers))}let proto2=_.prototype;for(let k in proto2)Object.prototype.hasOwnProperty.call(proto2,k)&&(k in inst||(inst[k]=proto2[k].bind(inst)))}let Parent=params?.Parent??Object;class Definition extends Parent{}Object.defineProperty(Definition,"name",{value:name7});function _(def){let inst=params?.Parent?newError(Definition):this;init(inst,def);let deferred=inst._zod.deferred;if(deferred){for(let fn of deferred)fn();inst._zod.deferred=void 0}let pp=globalThis.__zod_globalConfig?.postProcessor;return pp&&pp(inst),inst}return Object.defineProperty(_,"init",{value:init}),Object.defineProperty(_,Symbol.hasInstance,{value:inst=>params?.Parent&&inst instanceof params.Parent?!0:inst?._zod?.traits?.has(name7)}),Object.defineProperty(_,"name",{value:name7}),_}var $ZodAsyncError=class extends Error{constructor(){super("Encountered Promise during synchronous parse. Use .parseAsync() instead.")}},$ZodEncodeError=class extends Error{constructor(name7){super(`Encountered unidirectional transform during encode: ${name7}`),this.name="ZodEncodeError"}};(_a=globalThis).__zod_globalConfig??(_a.__zod_globalConfig={});var globalConfig=globalThis.__zod_globalConfig;function config(newConfig){return newConfig&&Object.assign(globalConfig,newConfig),globalConfig}function _getMessage(){let internals=this._zod;return internals.message??(internals.message=JSON.stringify(internals.def,jsonStringifyReplacer,2)),internals.message}function _setMessage(value){this._zod.message=value}var _messageDesc={get:_getMessage,set:_setMessage,enumerable:!0,configurable:!0},_issuesDesc={value:void 0,enumerable:!1},_installedToString=new WeakSet([Object.prototype,Error.prototype]),initializer=(inst,def)=>{inst.name="$ZodError",_issuesDesc.value=def,Object.defineProperty(inst,"issues",_issuesDesc),_issuesDesc.value=void 0,Object.defineProperty(inst,"message",_messageDesc);let proto=Object.getPrototypeOf(inst);_installedToString.has(proto)||(_installedToString.add(proto),Object.defineProperty(proto,"toString",{configurable:!0,enumerable:!1,get(){let value=()=>this.message;return Object.defineProperty(this,"toString",{value,configurable:!0,writable:!0}),value},set(value){Object.defineProperty(this,"toString",{value,configurable:!0,writable:!0})}}))},$ZodError=$constructor("$ZodError",initializer),$ZodRealError=$constructor("$ZodError",initializer,void 0,{Parent:Error});function node(obj,key2,make){return Object.prototype.hasOwnProperty.call(obj,key2)||(key2==="__proto__"?Object.defineProperty(obj,key2,{value:make(),writable:!0,enumerable:!0,configurable:!0}):obj[key2]=make()),obj[key2]}function flattenError(error2,mapper=issue2=>issue2.message){let fieldErrors={},formErrors=[];for(let sub of error2.issues)sub.path.length>0?node(fieldErrors,sub.path[0],()=>[]).push(mapper(sub)):formErrors.push(mapper(sub));return{formErrors,fieldErrors}}function formatError(error2,mapper=issue2=>issue2.message){let fieldErrors={_errors:[]},processError=(error3,path=[])=>{for(let issue2 of error3.issues)if(issue2.code==="invalid_union"&&issue2.errors.length)issue2.errors.map(issues=>processError({issues},[...path,...issue2.path]));else if(issue2.code==="invalid_key")processError({issues:issue2.issues},[...path,...issue2.path]);else if(issue2.code==="invalid_element")processError({issues:issue2.issues},[...path,...issue2.path]);else{let fullpath=[...path,...issue2.path];if(fullpath.length===0)fieldErrors._errors.push(mapper(issue2));else{let curr=fieldErrors,i=0;for(;i<fullpath.length;){let el=fullpath[i],terminal=i===fullpath.length-1;if(el==="_errors"){terminal&&curr._errors.push(mapper(issue2)),i++;continue}Object.prototype.hasOwnProperty.call(curr,el)||Object.defineProperty(curr,el,{value:{_errors:[]},enumerable:!0,writable:!0,configurable:!0});let node3=curr[el];terminal&&node3._errors.push(mapper(issue2)),curr=node3,i++}}}};return processError(error2),fieldErrors}function finalizeParams(callee,params){return{callee:params?.callee??callee,Err:params?.Err}}var _parse=_Err=>{let fn=(schema17,value,_ctx,_params)=>{let ctx=_ctx?{..._ctx,async:!1}:{async:!1},result=schema17._zod.run({value,issues:[]},ctx);if(result instanceof Promise)throw new $ZodAsyncError;if(result.issues.length){let e=new(_params?.Err??_Err)(result.issues.map(iss=>finalizeIssue(iss,ctx,config())));throw captureStackTrace(e,_params?.callee??fn),e}return result.value};return fn};var _parseAsync=_Err=>{let fn=async(schema17,value,_ctx,params)=>{let ctx=_ctx?{..._ctx,async:!0}:{async:!0},result=schema17._zod.run({value,issues:[]},ctx);if(result instanceof Promise&&(result=await result),result.issues.length){let e=new(params?.Err??_Err)(result.issues.map(iss=>finalizeIssue(iss,ctx,config())));throw captureStackTrace(e,params?.callee??fn),e}return result.value};return fn};var _safeParse=_Err=>(schema17,value,_ctx)=>{let ctx=_ctx?{..._ctx,async:!1}:{async:!1},result=schema17._zod.run({value,issues:[]},ctx);if(result instanceof Promise)throw new $ZodAsyncError;return result.issues.length?failure(_Err,result.issues,ctx):{success:!0,data:result.value}};function failure(Err,issues,ctx){let error2;return{success:!1,get error(){return error2||(error2=new Err(issues.map(iss=>finalizeIssue(iss,ctx,config()))),issues=void 0,ctx=void 0),error2},set error(e){error2=e,issues=void 0,ctx=void 0}}}var _safeParseAsync=_Err=>async(schema17,value,_ctx)=>{let ctx=_ctx?{..._ctx,async:!0}:{async:!0},result=schema17._zod.run({value,issues:[]},ctx);return result instanceof Promise&&(result=await result),result.issues.length?failure(_Err,result.issues,ctx):{success:!0,data:result.value}};var COMPILE_INVALID=Symbol.for("zod.compile.invalid"),COMPILE_FALLBACK=Symbol.for("zod.compile.fallback"),validate=((schema17,value,_ctx)=>{let validator=schema17._zod.bag.validator;if(validator!==void 0){if(validator(value)!==COMPILE_INVALID)return!0;if(validator.definite===!0&&_ctx===void 0)return!1}return validateFallback(schema17,value,_ctx)});function validateFallback(schema17,value,_ctx){let ctx=_ctx?{..._ctx,async:!1,abortEarly:!0}:{async:!1,abortEarly:!0},fallbackRun=schema17._zod.bag.fallbackRun,result;if(fallbackRun?(ctx[COMPILE_FALLBACK]=!0,result=fallbackRun({value,issues:[]},ctx)):result=schema17._zod.run({value,issues:[]},ctx),result instanceof Promise)throw new $ZodAsyncError;return result.issues.length===0}var validateAsync=async(schema17,value,_ctx)=>{let ctx=_ctx?{..._ctx,async:!0,abortEarly:!0}:{async:!0,abortEarly:!0},result=schema17._zod.run({value,issues:[]},ctx);return result instanceof Promise&&(result=await result),result.issues.length===0},_encode=_Err=>{let parse2=_parse(_Err),fn=(schema17,value,_ctx,_params)=>{let ctx=_ctx?{..._ctx,direction:"backward"}:{direction:"backward"};return parse2(schema17,value,ctx,finalizeParams(fn,_params))};return fn};var _decode=_Err=>{let parse2=_parse(_Err),fn=(schema17,value,_ctx,_params)=>parse2(schema17,value,_ctx,finalizeParams(fn,_params));return fn};var _encodeAsync=_Err=>{let parseAsync2=_parseAsync(_Err),fn=async(schema17,value,_ctx,_params)=>{let ctx=_ctx?{..._ctx,direction:"backward"}:{direction:"backward"};return await parseAsync2(schema17,value,ctx,finalizeParams(fn,_params))};return fn};var _decodeAsync=_Err=>{let parseAsync2=_parseAsync(_Err),fn=async(schema17,value,_ctx,_params)=>await parseAsync2(schema17,value,_ctx,finalizeParams(fn,_params));return fn};var _safeEncode=_Err=>(schema17,value,_ctx)=>{let ctx=_ctx?{..._ctx,direction:"backward"}:{direction:"backward"};return _safeParse(_Err)(schema17,value,ctx)};var _safeDecode=_Err=>(schema17,value,_ctx)=>_safeParse(_Err)(schema17,value,_ctx);var _safeEncodeAsync=_Err=>async(schema17,value,_ctx)=>{let ctx=_ctx?{..._ctx,direction:"backward"}:{direction:"backward"};return _safeParseAsync(_Err)(schema17,value,ctx)};var _safeDecodeAsync=_Err=>async(schema17,value,_ctx)=>_safeParseAsync(_Err)(schema17,value,_ctx);var cuid=/^[cC][0-9a-z]{6,}$/,cuid2=/^[0-9a-z]+$/,ulid=/^[0-7][0-9A-HJKMNP-TV-Za-hjkmnp-tv-z]{25}$/,xid=/^[0-9a-vA-V]{20}$/,ksuid=/^[A-Za-z0-9]{27}$/,nanoid=/^[a-zA-Z0-9_-]{21}$/;function nanoidOfLength(length){return new RegExp(`^[a-zA-Z0-9_-]{${length}}$`)}var duration=/^P(?:(\d+W)|(?!.*W)(?=\d|T\d)(\d+Y)?(\d+M)?(\d+D)?(T(?=\d)(\d+H)?(\d+M)?(\d+([.,]\d+)?S)?)?)$/;var guid=/^([0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12})$/,uuid=version2=>version2?new RegExp(`^([0-9a-fA-F]{8}-[0-9a-fA-F]{4}-${version2}[0-9a-fA-F]{3}-[89abAB][0-9a-fA-F]{3}-[0-9a-fA-F]{12})$`):/^([0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[1-8][0-9a-fA-F]{3}-[89abAB][0-9a-fA-F]{3}-[0-9a-fA-F]{12}|00000000-0000-0000-0000-000000000000|ffffffff-ffff-ffff-ffff-ffffffffffff)$/;var email=/^(?:[A-Za-z0-9_'+\-]+\.)*[A-Za-z0-9_'+\-]*[A-Za-z0-9_+-]@(?:[A-Za-z0-9][A-Za-z0-9\-]*\.)+[A-Za-z]{2,}$/;var _emoji="^(?=[\\s\\S]*[\\p{Extended_Pictographic}\\p{Regional_Indicator}\\u20E3])[\\p{Extended_Pictographic}\\p{Emoji_Component}]+$";function emoji(){return new RegExp(_emoji,"u")}var ipv4=/^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\.){3}(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])$/,ipv6=/^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))$/;var cidrv4=/^((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\.){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9][0-9]|[0-9])\/([0-9]|[1-2][0-9]|3[0-2])$/,cidrv6=/^(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))\/(12[0-8]|1[01][0-9]|[1-9]?[0-9])$/,base64=/^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$/,base64url=/^(?:[A-Za-z0-9_-]{4})*(?:[A-Za-z0-9_-]{2,3})?$/;var httpProtocol=/^https?$/,e164=/^\+[1-9]\d{6,14}$/;var dateSource="(?:(?:\\d\\d[2468][048]|\\d\\d[13579][26]|\\d\\d0[48]|[02468][048]00|[13579][26]00)-02-29|\\d{4}-(?:(?:0[13578]|1[02])-(?:0[1-9]|[12]\\d|3[01])|(?:0[469]|11)-(?:0[1-9]|[12]\\d|30)|(?:02)-(?:0[1-9]|1\\d|2[0-8])))";function anchor(source){return new RegExp(`^${source}$`)}var date=anchor(dateSource);function timeSource(args){let hhmm="(?:[01]\\d|2[0-3]):[0-5]\\d";return typeof args.precision=="number"?args.precision===-1?`${hhmm}`:args.precision===0?`${hhmm}:[0-5]\\d`:`${hhmm}:[0-5]\\d\\.\\d{${args.precision}}`:args.seconds?`${hhmm}:[0-5]\\d(?:\\.\\d+)?`:`${hhmm}(?::[0-5]\\d(?:\\.\\d+)?)?`}function time(args){return new RegExp(`^${timeSource(args)}$`)}function datetime(args){let opts=["Z"];args.offset&&opts.push("([+-](?:[01]\\d|2[0-3]):[0-5]\\d)");let qualified=`${timeSource({precision:args.precision,seconds:!0})}(?:${opts.join("|")})`,timeRegex=args.local?`${qualified}|${timeSource({precision:args.precision})}`:qualified;return new RegExp(`^${dateSource}T(?:${timeRegex})$`)}var anyString=/^[\s\S]{0,}$/;var integer=/^-?\d+$/,number=/^-?\d+(?:\.\d+)?$/,boolean=/^(?:true|false)$/i;var lowercase=/^[^A-Z]*$/,uppercase=/^[^a-z]*$/;var $ZodCheck=$constructor("$ZodCheck",(inst,def)=>{var _a3;inst._zod??(inst._zod={}),inst._zod.def=def,(_a3=inst._zod).onattach??(_a3.onattach=[])});var _whenHasLength=payload=>{let val=payload.value;return!nullish(val)&&val.length!==void 0},numericOriginMap={number:"number",bigint:"bigint",object:"date"},$ZodCheckLessThan=$constructor("$ZodCheckLessThan",(inst,def)=>{$ZodCheck.init(inst,def);let origin=numericOriginMap[typeof def.value];inst._zod.check=payload=>{(def.inclusive?payload.value<=def.value:payload.value<def.value)||payload.issues.push({origin:numericOriginMap[typeof payload.value]??origin,code:"too_big",maximum:typeof def.value=="object"?def.value.getTime():def.value,input:payload.value,inclusive:def.inclusive,inst,continue:!def.abort})}}),$ZodCheckGreaterThan=$constructor("$ZodCheckGreaterThan",(inst,def)=>{$ZodCheck.init(inst,def);let origin=numericOriginMap[typeof def.value];inst._zod.check=payload=>{(def.inclusive?payload.value>=def.value:payload.value>def.value)||payload.issues.push({origin:numericOriginMap[typeof payload.value]??origin,code:"too_small",minimum:typeof def.value=="object"?def.value.getTime():def.value,input:payload.value,inclusive:def.inclusive,inst,continue:!def.abort})}}),$ZodCheckMultipleOf=$constructor("$ZodCheckMultipleOf",(inst,def)=>{$ZodCheck.init(inst,def),inst._zod.check=payload=>{if(typeof payload.value!=typeof def.value)throw new Error("Cannot mix number and bigint in multiple_of check.");(typeof payload.value=="bigint"?def.value!==BigInt(0)&&payload.value%def.value===BigInt(0):floatSafeRemainder(payload.value,def.value)===0)||payload.issues.push({origin:typeof payload.value,code:"not_multiple_of",divisor:def.value,input:payload.value,inst,continue:!def.abort})}}),$ZodCheckNumberFormat=$constructor("$ZodCheckNumberFormat",(inst,def)=>{$ZodCheck.init(inst,def),def.format=def.format||"float64";let isInt=def.format?.includes("int"),origin=isInt?"int":"number",[minimum,maximum]=NUMBER_FORMAT_RANGES[def.format];inst._zod.check=payload=>{let input=payload.value;if(isInt){if(!Number.isInteger(input)){payload.issues.push({expected:origin,format:def.format,code:"invalid_type",continue:!1,input,inst});return}if(!Number.isSafeInteger(input)){input>0?payload.issues.push({input,code:"too_big",maximum:Number.MAX_SAFE_INTEGER,note:"Integers must be within the safe integer range.",inst,origin,inclusive:!0,continue:!def.abort}):payload.issues.push({input,code:"too_small",minimum:Number.MIN_SAFE_INTEGER,note:"Integers must be within the safe integer range.",inst,origin,inclusive:!0,continue:!def.abort});return}}input<minimum&&payload.issues.push({origin:"number",input,code:"too_small",minimum,inclusive:!0,inst,continue:!def.abort}),input>maximum&&payload.issues.push({origin:"number",input,code:"too_big",maximum,inclusive:!0,inst,continue:!def.abort})}});var $ZodCheckMaxLength=$constructor("$ZodCheckMaxLength",(inst,def)=>{var _a3;$ZodCheck.init(inst,def),(_a3=inst._zod.def).when??(_a3.when=_whenHasLength),inst._zod.check=payload=>{let input=payload.value,units=input.length;if((typeof input=="string"&&units>def.maximum?codePointLength(input):units)<=def.maximum)return;let origin=getLengthableOrigin(input);payload.issues.push({origin,code:"too_big",maximum:def.maximum,inclusive:!0,input,inst,continue:!def.abort})}}),$ZodCheckMinLength=$constructor("$ZodCheckMinLength",(inst,def)=>{var _a3;$ZodCheck.init(inst,def),(_a3=inst._zod.def).when??(_a3.when=_whenHasLength),inst._zod.check=payload=>{let input=payload.value,units=input.length;if((typeof input=="string"&&units>=def.minimum&&units<def.minimum*2?codePointLength(input):units)>=def.minimum)return;let origin=getLengthableOrigin(input);payload.issues.push({origin,code:"too_small",minimum:def.minimum,inclusive:!0,input,inst,continue:!def.abort})}}),$ZodCheckLengthEquals=$constructor("$ZodCheckLengthEquals",(inst,def)=>{var _a3;$ZodCheck.init(inst,def),(_a3=inst._zod.def).when??(_a3.when=_whenHasLength),inst._zod.check=payload=>{let input=payload.value,units=input.length,length=typeof input=="string"&&units>=def.length&&units<=def.length*2?codePointLength(input):units;if(length===def.length)return;let origin=getLengthableOrigin(input),tooBig=length>def.length;payload.issues.push({origin,...tooBig?{code:"too_big",maximum:def.length}:{code:"too_small",minimum:def.length},inclusive:!0,exact:!0,input:payload.value,inst,continue:!def.abort})}}),$ZodCheckStringFormat=$constructor("$ZodCheckStringFormat",(inst,def)=>{var _a3,_b;$ZodCheck.init(inst,def),def.pattern?(_a3=inst._zod).check??(_a3.check=payload=>{def.pattern.lastIndex=0,!def.pattern.test(payload.value)&&payload.issues.push({origin:"string",code:"invalid_format",format:def.format,input:payload.value,...def.pattern?{pattern:def.pattern.toString()}:{},inst,continue:!def.abort})}):(_b=inst._zod).check??(_b.check=()=>{})}),$ZodCheckRegex=$constructor("$ZodCheckRegex",(inst,def)=>{$ZodCheckStringFormat.init(inst,def),inst._zod.check=payload=>{def.pattern.lastIndex=0,!def.pattern.test(payload.value)&&payload.issues.push({origin:"string",code:"invalid_format",format:"regex",input:payload.value,pattern:def.pattern.toString(),inst,continue:!def.abort})}}),$ZodCheckLowerCase=$constructor("$ZodCheckLowerCase",(inst,def)=>{def.pattern??(def.pattern=lowercase),$ZodCheckStringFormat.init(inst,def)}),$ZodCheckUpperCase=$constructor("$ZodCheckUpperCase",(inst,def)=>{def.pattern??(def.pattern=uppercase),$ZodCheckStringFormat.init(inst,def)}),$ZodCheckIncludes=$constructor("$ZodCheckIncludes",(inst,def)=>{$ZodCheck.init(inst,def);let escapedRegex=escapeRegex(def.includes),pattern=new RegExp(typeof def.position=="number"?`^.{${def.position},}${escapedRegex}`:escapedRegex);def.pattern=pattern,inst._zod.check=payload=>{payload.value.includes(def.includes,def.position)||payload.issues.push({origin:"string",code:"invalid_format",format:"includes",includes:def.includes,input:payload.value,inst,continue:!def.abort})}}),$ZodCheckStartsWith=$constructor("$ZodCheckStartsWith",(inst,def)=>{$ZodCheck.init(inst,def);let pattern=new RegExp(`^${escapeRegex(def.prefix)}.*`);def.pattern??(def.pattern=pattern),inst._zod.check=payload=>{payload.value.startsWith(def.prefix)||payload.issues.push({origin:"string",code:"invalid_format",format:"starts_with",prefix:def.prefix,input:payload.value,inst,continue:!def.abort})}}),$ZodCheckEndsWith=$constructor("$ZodCheckEndsWith",(inst,def)=>{$ZodCheck.init(inst,def);let pattern=new RegExp(`.*${escapeRegex(def.suffix)}$`);def.pattern??(def.pattern=pattern),inst._zod.check=payload=>{payload.value.endsWith(def.suffix)||payload.issues.push({origin:"string",code:"invalid_format",format:"ends_with",suffix:def.suffix,input:payload.value,inst,continue:!def.abort})}});var $ZodCheckOverwrite=$constructor("$ZodCheckOverwrite",(inst,def)=>{$ZodCheck.init(inst,def),inst._zod.check=payload=>{payload.value=def.tx(payload.value)}});var Doc=class{constructor(args=[],closed={}){this.content=[],this.indent=0,this.args=args,this.closed=closed}indented(fn){this.indent+=1;try{fn(this)}finally{this.indent-=1}}write(arg){if(typeof arg=="function"){arg(this,{execution:"sync"}),arg(this,{execution:"async"});return}let lines=arg.split(`
`).filter(x=>x),minIndent=Math.min(...lines.map(x=>x.length-x.trimStart().length)),dedented=lines.map(x=>x.slice(minIndent)).map(x=>" ".repeat(this.indent*2)+x);for(let line2 of dedented)this.content.push(line2)}compile(){let F=Function,content=this?.content??[""];return new F(...Object.keys(this.closed),`return function (${this.args.join(", ")}) {
${content.join(`
`)}
};`)(...Object.values(this.closed))}};var version={major:4,minor:6,patch:7};var $ZodType=$constructor("$ZodType",(inst,def)=>{var _a3;inst??(inst={}),inst._zod.def=def,inst._zod.bag=inst._zod.bag||{},inst._zod.version=version;let defChecks=inst._zod.def.checks,checks=inst._zod.traits.has("$ZodCheck")?[inst,...defChecks??[]]:defChecks?.length?[...defChecks]:[];for(let ch of checks)for(let fn of ch._zod.onattach)fn(inst);if(checks.length===0)(_a3=inst._zod).deferred??(_a3.deferred=[]),inst._zod.deferred?.push(()=>{inst._zod.run=inst._zod.parse});else{let runChecks=(payload,checks2,ctx)=>{if(payload.memo)return payload;let isAborted=aborted(payload),asyncResult;for(let ch of checks2){if(ch._zod.def.when){if(explicitlyAborted(payload)||!ch._zod.def.when(payload))continue}else if(isAborted)continue;let currLen=payload.issues.length,_=ch._zod.check(payload);if(_ instanceof Promise&&ctx?.async===!1)throw new $ZodAsyncError;if(asyncResult||_ instanceof Promise)asyncResult=(asyncResult??Promise.resolve()).then(async()=>{await _,payload.issues.length!==currLen&&(attachSchema(payload.issues,currLen,inst),isAborted||(isAborted=aborted(payload,currLen)))});else{if(payload.issues.length===currLen)continue;attachSchema(payload.issues,currLen,inst),isAborted||(isAborted=aborted(payload,currLen))}}return asyncResult?asyncResult.then(()=>payload):payload},handleCanaryResult=(canary,payload,ctx)=>{if(aborted(canary))return canary.aborted=!0,canary;let checkResult=runChecks(payload,checks,ctx);if(checkResult instanceof Promise){if(ctx.async===!1)throw new $ZodAsyncError;return checkResult.then(checkResult2=>inst._zod.parse(checkResult2,ctx))}return inst._zod.parse(checkResult,ctx)};inst._zod.run=(payload,ctx)=>{if(ctx.skipChecks)return inst._zod.parse(payload,ctx);if(ctx.direction==="backward"){let canary=inst._zod.parse({value:payload.value,issues:[]},{...ctx,skipChecks:!0});return canary instanceof Promise?canary.then(canary2=>handleCanaryResult(canary2,payload,ctx)):handleCanaryResult(canary,payload,ctx)}let result=inst._zod.parse(payload,ctx);if(result instanceof Promise){if(ctx.async===!1)throw new $ZodAsyncError;return result.then(result2=>runChecks(result2,checks,ctx))}return runChecks(result,checks,ctx)}}},{get"~standard"(){return hide(this,"~standard",standardProps(this))},set"~standard"(value){own(this,"~standard",value)}}),toStandardResult=(r,ctx)=>r.issues.length?{issues:r.issues.map(iss=>finalizeIssue(iss,ctx,config()))}:{value:r.value};async function validateAsync2(inst,value){let ctx={async:!0};return toStandardResult(await inst._zod.run({value,issues:[]},ctx),ctx)}function standardProps(inst){return{validate:value=>{let ctx={async:!1};try{let r=inst._zod.run({value,issues:[]},ctx);if(!(r instanceof Promise))return toStandardResult(r,ctx)}catch{}return validateAsync2(inst,value)},vendor:"zod",version:1}}var $ZodString=$constructor("$ZodString",(inst,def)=>{$ZodType.init(inst,def),inst._zod.pattern=def.pattern??anyString,inst._zod.parse=(payload,_)=>{if(def.coerce)try{payload.value=String(payload.value)}catch{}return typeof payload.value=="string"||payload.issues.push({expected:"string",code:"invalid_type",input:payload.value,inst}),payload}}),$ZodStringFormat=$constructor("$ZodStringFormat",(inst,def)=>{$ZodCheckStringFormat.init(inst,def),$ZodString.init(inst,def)}),$ZodGUID=$constructor("$ZodGUID",(inst,def)=>{def.pattern??(def.pattern=guid),$ZodStringFormat.init(inst,def)}),$ZodUUID=$constructor("$ZodUUID",(inst,def)=>{if(def.version){let v={v1:1,v2:2,v3:3,v4:4,v5:5,v6:6,v7:7,v8:8}[def.version];if(v===void 0)throw new Error(`Invalid UUID version: "${def.version}"`);def.pattern??(def.pattern=uuid(v))}else def.pattern??(def.pattern=uuid());$ZodStringFormat.init(inst,def)}),$ZodEmail=$constructor("$ZodEmail",(inst,def)=>{def.pattern??(def.pattern=email),$ZodStringFormat.init(inst,def)}),URL_BAD_FORMAT=1,URL_UNPARSEABLE=2;function canParseURL(input){try{return typeof URL<"u"&&typeof URL.canParse=="function"?URL.canParse(input):(new URL(input),!0)}catch{return!1}}function validateURL(trimmed,def){return!("normalize"in def)&&!("hostname"in def)&&!("protocol"in def)?canParseURL(trimmed)||URL_UNPARSEABLE:parseURLObject(trimmed,def)}function parseURLObject(trimmed,def){if(!def.normalize&&def.protocol?.source===httpProtocol.source&&!/^https?:\/\//i.test(trimmed))return URL_BAD_FORMAT;try{if(typeof URL<"u"){let URLStatic=URL;if(typeof URLStatic.parse=="function")return URLStatic.parse(trimmed)??URL_UNPARSEABLE}return new URL(trimmed)}catch{return URL_UNPARSEABLE}}var asciiTabOrNewline=/[\t\n\r]/g;function stripTabAndNewline(value){return value.replace(asciiTabOrNewline,"")}function urlHostnameOk(url,hostname){return hostname.lastIndex=0,hostname.test(url.hostname)}function urlProtocolOk(url,protocol){return protocol.lastIndex=0,protocol.test(url.protocol.endsWith(":")?url.protocol.slice(0,-1):url.protocol)}var $ZodURL=$constructor("$ZodURL",(inst,def)=>{$ZodStringFormat.init(inst,def),inst._zod.check=payload=>{try{let trimmed=payload.value.trim(),url=validateURL(trimmed,def);if(url===URL_BAD_FORMAT){payload.issues.push({code:"invalid_format",format:"url",note:"Invalid URL format",input:payload.value,inst,continue:!def.abort});return}if(url===URL_UNPARSEABLE){payload.issues.push({code:"invalid_format",format:"url",input:payload.value,inst,continue:!def.abort});return}if(url===!0){payload.value=stripTabAndNewline(trimmed);return}def.hostname&&!urlHostnameOk(url,def.hostname)&&payload.issues.push({code:"invalid_format",format:"url",note:"Invalid hostname",pattern:def.hostname.source,input:payload.value,inst,continue:!def.abort}),def.protocol&&!urlProtocolOk(url,def.protocol)&&payload.issues.push({code:"invalid_format",format:"url",note:"Invalid protocol",pattern:def.protocol.source,input:payload.value,inst,continue:!def.abort}),payload.value=def.normalize?url.href:stripTabAndNewline(trimmed);return}catch{payload.issues.push({code:"invalid_format",format:"url",input:payload.value,inst,continue:!def.abort})}}}),$ZodEmoji=$constructor("$ZodEmoji",(inst,def)=>{def.pattern??(def.pattern=emoji()),$ZodStringFormat.init(inst,def)}),$ZodNanoID=$constructor("$ZodNanoID",(inst,def)=>{if(def.length!==void 0&&(!Number.isInteger(def.length)||def.length<1))throw new Error(`Invalid nanoid length: ${def.length}`);def.pattern??(def.pattern=def.length===void 0?nanoid:nanoidOfLength(def.length)),$ZodStringFormat.init(inst,def)}),$ZodCUID=$constructor("$ZodCUID",(inst,def)=>{def.pattern??(def.pattern=cuid),$ZodStringFormat.init(inst,def)}),$ZodCUID2=$constructor("$ZodCUID2",(inst,def)=>{def.pattern??(def.pattern=cuid2),$ZodStringFormat.init(inst,def)}),$ZodULID=$constructor("$ZodULID",(inst,def)=>{def.pattern??(def.pattern=ulid),$ZodStringFormat.init(inst,def)}),$ZodXID=$constructor("$ZodXID",(inst,def)=>{def.pattern??(def.pattern=xid),$ZodStringFormat.init(inst,def)}),$ZodKSUID=$constructor("$ZodKSUID",(inst,def)=>{def.pattern??(def.pattern=ksuid),$ZodStringFormat.init(inst,def)}),$ZodISODateTime=$constructor("$ZodISODateTime",(inst,def)=>{def.pattern??(def.pattern=datetime(def)),$ZodStringFormat.init(inst,def)}),$ZodISODate=$constructor("$ZodISODate",(inst,def)=>{def.pattern??(def.pattern=date),$ZodStringFormat.init(inst,def)}),$ZodISOTime=$constructor("$ZodISOTime",(inst,def)=>{def.pattern??(def.pattern=time(def)),$ZodStringFormat.init(inst,def)}),$ZodISODuration=$constructor("$ZodISODuration",(inst,def)=>{def.pattern??(def.pattern=duration),$ZodStringFormat.init(inst,def)}),$ZodIPv4=$constructor("$ZodIPv4",(inst,def)=>{def.pattern??(def.pattern=ipv4),$ZodStringFormat.init(inst,def)}),ipv6Alphabet=/^[0-9a-fA-F:.]+$/;function isValidIPv6(value){return ipv6Alphabet.test(value)?canParseURL(`http://[${value}]`):!1}var $ZodIPv6=$constructor("$ZodIPv6",(inst,def)=>{def.pattern??(def.pattern=ipv6),$ZodStringFormat.init(inst,def),inst._zod.check=payload=>{isValidIPv6(payload.value)||payload.issues.push({code:"invalid_format",format:"ipv6",input:payload.value,inst,continue:!def.abort})}});var $ZodCIDRv4=$constructor("$ZodCIDRv4",(inst,def)=>{def.pattern??(def.pattern=cidrv4),$ZodStringFormat.init(inst,def)});function isValidCIDRv6(value){let parts2=value.split("/");if(parts2.length!==2)return!1;let[address,prefix]=parts2;if(!prefix)return!1;let prefixNum=Number(prefix);return`${prefixNum}`!==prefix||prefixNum<0||prefixNum>128?!1:isValidIPv6(address)}var $ZodCIDRv6=$constructor("$ZodCIDRv6",(inst,def)=>{def.pattern??(def.pattern=cidrv6),$ZodStringFormat.init(inst,def),inst._zod.check=payload=>{isValidCIDRv6(payload.value)||payload.issues.push({code:"invalid_format",format:"cidrv6",input:payload.value,inst,continue:!def.abort})}});function isValidBase64(data){if(data==="")return!0;if(/\s/.test(data)||data.length%4!==0)return!1;try{return atob(data),!0}catch{return!1}}var base64Charset=/^[0-9a-zA-Z+/]*={0,2}$/,$ZodBase64=$constructor("$ZodBase64",(inst,def)=>{def.pattern??(def.pattern=base64Charset),$ZodStringFormat.init(inst,def),inst._zod.check=payload=>{isValidBase64(payload.value)||payload.issues.push({code:"invalid_format",format:"base64",input:payload.value,inst,continue:!def.abort})}}),base64urlCharset=/^[A-Za-z0-9_-]*$/;function isValidBase64URL(data){if(!base64urlCharset.test(data))return!1;let base642=data.replace(/[-_]/g,c=>c==="-"?"+":"/"),padded=base642.padEnd(Math.ceil(base642.length/4)*4,"=");return isValidBase64(padded)}var $ZodBase64URL=$constructor("$ZodBase64URL",(inst,def)=>{def.pattern??(def.pattern=base64urlCharset),$ZodStringFormat.init(inst,def),inst._zod.check=payload=>{isValidBase64URL(payload.value)||payload.issues.push({code:"invalid_format",format:"base64url",input:payload.value,inst,continue:!def.abort})}}),$ZodE164=$constructor("$ZodE164",(inst,def)=>{def.pattern??(def.pattern=e164),$ZodStringFormat.init(inst,def)});function isValidJWT(token,algorithm=null){try{let tokensParts=token.split(".");if(tokensParts.length!==3)return!1;let[header]=tokensParts;if(!header)return!1;let parsedHeader=JSON.parse(atob(header));return!("typ"in parsedHeader&&parsedHeader?.typ!=="JWT"||!parsedHeader.alg||algorithm&&(!("alg"in parsedHeader)||parsedHeader.alg!==algorithm))}catch{return!1}}var $ZodJWT=$constructor("$ZodJWT",(inst,def)=>{$ZodStringFormat.init(inst,def),inst._zod.check=payload=>{isValidJWT(payload.value,def.alg)||payload.issues.push({code:"invalid_format",format:"jwt",input:payload.value,inst,continue:!def.abort})}});var $ZodNumber=$constructor("$ZodNumber",(inst,def)=>{$ZodType.init(inst,def),inst._zod.pattern=number,inst._zod.parse=(payload,_ctx)=>{if(def.coerce)try{payload.value=Number(payload.value)}catch{}let input=payload.value;if(typeof input=="number"&&!Number.isNaN(input)&&Number.isFinite(input))return payload;let received=typeof input=="number"?Number.isNaN(input)?"NaN":Number.isFinite(input)?void 0:String(input):void 0;return payload.issues.push({expected:"number",code:"invalid_type",input,inst,...received?{received}:{}}),payload}}),$ZodNumberFormat=$constructor("$ZodNumberFormat",(inst,def)=>{$ZodCheckNumberFormat.init(inst,def),$ZodNumber.init(inst,def)}),$ZodBoolean=$constructor("$ZodBoolean",(inst,def)=>{$ZodType.init(inst,def),inst._zod.pattern=boolean,inst._zod.parse=(payload,_ctx)=>{if(def.coerce)try{payload.value=!!payload.value}catch{}let input=payload.value;return typeof input=="boolean"||payload.issues.push({expected:"boolean",code:"invalid_type",input,inst}),payload}});var $ZodUnknown=$constructor("$ZodUnknown",(inst,def)=>{$ZodType.init(inst,def),inst._zod.parse=payload=>payload}),$ZodNever=$constructor("$ZodNever",(inst,def)=>{$ZodType.init(inst,def),inst._zod.parse=(payload,_ctx)=>(payload.issues.push({expected:"never",code:"invalid_type",input:payload.value,inst}),payload)});function capSize(inst,size){let caps=sizeCaps(inst._zod.def.checks);if(!caps.length)return;let cap=Math.min(...caps.map(c=>c[0])),parse2=inst._zod.parse;inst._zod.parse=(payload,ctx)=>{let n=size(payload.value);if(n>cap&&!ctx?.skipChecks&&ctx?.direction!=="backward"){for(let[max,ch]of sizeCaps(inst._zod.def.checks))if(n>max&&ch._zod.def.when(payload)){let start=payload.issues.length;return ch._zod.check(payload),payload.issues[start].continue=!1,attachSchema(payload.issues,start,inst),payload}}return parse2(payload,ctx)}}var arraySize=input=>Array.isArray(input)?input.length:-1;function handleArrayResult(result,final,index){result.issues.length&&final.issues.push(...prefixIssues(index,result.issues)),final.value[index]=result.value}var $ZodArray=$constructor("$ZodArray",(inst,def)=>{$ZodType.init(inst,def);let memo2=globalConfig.memoizer;memo2?.attach(inst),inst._zod.parse=(payload,ctx)=>{let input=payload.value;if(!Array.isArray(input))return payload.issues.push({expected:"array",code:"invalid_type",input,inst}),payload;payload.value=memo2?memo2.alloc(inst,payload,Array(input.length),ctx):Array(input.length);let proms=[],abortEarly=ctx?.abortEarly;for(let i=0;i<input.length;i++){let item=input[i],result=def.element._zod.run({value:item,issues:[]},ctx);if(result instanceof Promise)proms.push(result.then(result2=>handleArrayResult(result2,payload,i)));else if(handleArrayResult(result,payload,i),abortEarly&&result.issues.length!==0&&aborted(result))break}return proms.length?Promise.all(proms).then(()=>payload):payload},capSize(inst,arraySize)});function handlePropertyResult(result,final,key2,input,optin,optout){let isPresent=key2 in input,isOptionalOut=optout==="optional";if(!(!isPresent&&isOptionalOut&&optin==="optional")){if(result.issues.length){if(optin!==void 0&&isOptionalOut&&!isPresent)return;final.issues.push(...prefixIssues(key2,result.issues))}if(!isPresent&&optin===void 0){result.issues.length||final.issues.push({code:"invalid_type",expected:"nonoptional",input:void 0,path:[key2]});return}result.value===void 0?(isPresent||optin==="defaulted"&&!isOptionalOut)&&(final.value[key2]=void 0):final.value[key2]=result.value}}var NO_SYMBOL_KEYS=[];function normalizeDef(def){let keys2=Object.keys(def.shape),ownSymbols=Object.getOwnPropertySymbols(def.shape),symbolKeys=ownSymbols.length?ownSymbols:NO_SYMBOL_KEYS,allKeys=symbolKeys.length?[...keys2,...symbolKeys]:keys2;for(let k of allKeys)if(!def.shape?.[k]?._zod?.traits?.has("$ZodType"))throw new Error(`Invalid element at key "${String(k)}": expected a Zod schema`);let okeys=optionalKeys(def.shape);return{...def,allKeys,symbolKeys,keySet:new Set(keys2),numKeys:keys2.length,optionalKeys:new Set(okeys)}}function handleCatchall(proms,input,payload,ctx,def,inst,abortEarly){let unrecognized=[],keySet=def.keySet,_catchall=def.catchall._zod,t=_catchall.def.type,optin=_catchall.optin,optout=_catchall.optout,seen=0;for(let key2 in input){if(abortEarly&&payload.issues.length!==seen){if(aborted(payload,seen))break;seen=payload.issues.length}if(keySet.has(key2))continue;if(key2==="__proto__"){t==="never"&&unrecognized.push(key2);continue}if(t==="never"){unrecognized.push(key2);continue}let r=_catchall.run({value:input[key2],issues:[]},ctx);r instanceof Promise?proms.push(r.then(r2=>handlePropertyResult(r2,payload,key2,input,optin,optout))):handlePropertyResult(r,payload,key2,input,optin,optout)}return unrecognized.length&&payload.issues.push({code:"unrecognized_keys",keys:unrecognized,input,inst,continue:!0}),proms.length?Promise.all(proms).then(()=>payload):payload}var $ZodObject=$constructor("$ZodObject",(inst,def)=>{$ZodType.init(inst,def);let desc=Object.getOwnPropertyDescriptor(def,"shape"),sh=desc?.get?desc.get.raw:def.shape??{};if(sh){let get=()=>{let newSh={...sh};return Object.defineProperty(def,"shape",{value:newSh}),get.raw=newSh,newSh};get.raw=sh,Object.defineProperty(def,"shape",{get})}let _normalized=cached(()=>normalizeDef(def));defineLazyInternal(inst,"propValues",zod=>{let shape=zod.def.shape,propValues={};for(let key2 in shape){let field=shape[key2]._zod;if(field.values){Object.prototype.hasOwnProperty.call(propValues,key2)||assignProp(propValues,key2,new Set);for(let v of field.values)propValues[key2].add(v);field.optin!==void 0&&propValues[key2].add(void 0)}}return propValues});let isObject2=isObject,catchall=def.catchall,value,memo2=globalConfig.memoizer;memo2?.attach(inst),inst._zod.parse=(payload,ctx)=>{value??(value=_normalized.value);let input=payload.value;if(!isObject2(input))return payload.issues.push({expected:"object",code:"invalid_type",input,inst}),payload;payload.value=memo2?memo2.alloc(inst,payload,{},ctx):{};let proms=[],shape=value.shape,abortEarly=ctx?.abortEarly,seen=payload.issues.length;for(let key2 of value.allKeys){if(abortEarly&&payload.issues.length!==seen){if(aborted(payload,seen))break;seen=payload.issues.length}if(key2==="__proto__")continue;let el=shape[key2],optin=el._zod.optin,optout=el._zod.optout,r=el._zod.run({value:input[key2],issues:[]},ctx);r instanceof Promise?proms.push(r.then(r2=>handlePropertyResult(r2,payload,key2,input,optin,optout))):handlePropertyResult(r,payload,key2,input,optin,optout)}return catchall?handleCatchall(proms,input,payload,ctx,_normalized.value,inst,abortEarly===!0):proms.length?Promise.all(proms).then(()=>payload):payload}}),$ZodObjectJIT=$constructor("$ZodObjectJIT",(inst,def)=>{$ZodObject.init(inst,def);let superParse=inst._zod.parse,_normalized=cached(()=>normalizeDef(def)),memo2=globalConfig.memoizer,generateFastpass=shape=>{let normalized=_normalized.value,syms=normalized.symbolKeys,doc=new Doc(["payload","ctx"],{shape,inst,memo:memo2,syms}),parseStr=k=>`shape[${k}]._zod.run({ value: input[${k}], issues: [] }, ctx)`,prefixStr=(id,k)=>`
          let ${id}_ab = false;
          for (let i = 0; i < ${id}.issues.length; i++) {
            const iss = ${id}.issues[i];
            iss.path = iss.path ? [${k}, ...iss.path] : [${k}];
            payload.issues.push(iss);
            if (iss.continue !== true) ${id}_ab = true;
          }
          if (${id}_ab && ctx && ctx.abortEarly) {
            payload.value = newResult;
            return payload;
          }`;doc.write("const input = payload.value;");let ids=Object.create(null),counter=0;for(let key2 of normalized.allKeys)ids[key2]=`key_${counter++}`;doc.write(memo2?"const newResult = memo.alloc(inst, payload, {}, ctx);":"const newResult = {};");for(let key2 of normalized.allKeys){if(key2==="__proto__")continue;let id=ids[key2],k=typeof key2=="symbol"?`syms[${syms.indexOf(key2)}]`:esc(key2),isPresent=`${k} in input`,schema17=shape[key2],optin=schema17?._zod?.optin,isOptionalIn=optin!==void 0,isOptionalOut=schema17?._zod?.optout==="optional";if(doc.write(`const ${id} = ${parseStr(k)};`),isOptionalIn&&isOptionalOut){let assign=optin==="optional"?`${id}_present`:`${id}.value !== undefined || ${id}_present`;doc.write(`
        const ${id}_present = ${isPresent};
        if (!${id}.issues.length || ${id}_present) {
          if (${id}.issues.length) {${prefixStr(id,k)}
          }

          if (${assign}) {
            newResult[${k}] = ${id}.value;
          }
        }

      `)}else isOptionalIn?(doc.write(`
        if (${id}.issues.length) {${prefixStr(id,k)}
        }
      `),optin==="defaulted"?doc.write(`newResult[${k}] = ${id}.value;`):doc.write(`
        if (${id}.value !== undefined || ${isPresent}) {
          newResult[${k}] = ${id}.value;
        }
      `)):doc.write(`
        const ${id}_present = ${isPresent};
        if (${id}.issues.length) {${prefixStr(id,k)}
        }
        if (!${id}_present && !${id}.issues.length) {
          payload.issues.push({
            code: "invalid_type",
            expected: "nonoptional",
            input: undefined,
            path: [${k}]
          });
          if (ctx && ctx.abortEarly) {
            payload.value = newResult;
            return payload;
          }
        }

        if (${id}_present) {
          newResult[${k}] = ${id}.value;
        }

      `)}return doc.write("payload.value = newResult;"),doc.write("return payload;"),doc.compile()},fastpass,isObject2=isObject,jit=!globalConfig.jitless,fastEnabled=jit&&allowsEval.value,catchall=def.catchall,value;inst._zod.parse=(payload,ctx)=>{value??(value=_normalized.value);let input=payload.value;return isObject2(input)?jit&&fastEnabled&&ctx?.async===!1&&ctx.jitless!==!0?(fastpass||(fastpass=generateFastpass(def.shape)),payload=fastpass(payload,ctx),catchall?handleCatchall([],input,payload,ctx,value,inst,ctx?.abortEarly===!0):payload):superParse(payload,ctx):(payload.issues.push({expected:"object",code:"invalid_type",input,inst}),payload)}});function handleUnionResults(results,final,inst,ctx){for(let result of results)if(result.issues.length===0)return final.value=result.value,final;let nonaborted=results.filter(r=>!aborted(r));return nonaborted.length===1?(final.value=nonaborted[0].value,nonaborted[0]):(final.issues.push({code:"invalid_union",input:final.value,inst,errors:results.map(result=>result.issues.map(iss=>finalizeIssue(iss,ctx,config())))}),final)}var $ZodUnion=$constructor("$ZodUnion",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"optin",zod=>zod.def.options.some(o=>o._zod.optin==="defaulted")?"defaulted":zod.def.options.some(o=>o._zod.optin!==void 0)?"optional":void 0),defineLazyInternal(inst,"optout",zod=>zod.def.options.some(o=>o._zod.optout==="optional")?"optional":void 0),defineLazyInternal(inst,"values",zod=>{if(zod.def.options.every(o=>o._zod.values))return new Set(zod.def.options.flatMap(option=>Array.from(option._zod.values)))}),defineLazyInternal(inst,"pattern",zod=>{if(zod.def.options.every(o=>o._zod.pattern)){let patterns=zod.def.options.map(o=>o._zod.pattern);return new RegExp(`^(${patterns.map(p=>cleanRegex(p.source)).join("|")})$`)}});let first=def.options.length===1?def.options[0]._zod.run:null;inst._zod.parse=(payload,ctx)=>{if(first)return first(payload,ctx);let async=!1,results=[];for(let option of def.options){let result=option._zod.run({value:payload.value,issues:[]},ctx);if(result instanceof Promise)results.push(result),async=!0;else{if(result.issues.length===0)return result;results.push(result)}}return async?Promise.all(results).then(results2=>handleUnionResults(results2,payload,inst,ctx)):handleUnionResults(results,payload,inst,ctx)}});function discriminatorMap(def){let map=new Map;for(let option of def.options){let values=option._zod.propValues?.[def.discriminator];if(!values||values.size===0)throw new Error(`Invalid discriminated union option at index "${def.options.indexOf(option)}"`);for(let value of values)if(map.has(value)){if(value!==void 0)throw new Error(`Duplicate discriminator value "${String(value)}"`);map.set(value,null)}else map.set(value,option)}return map}var $ZodDiscriminatedUnion=$constructor("$ZodDiscriminatedUnion",(inst,def)=>{def.inclusive=!1,$ZodUnion.init(inst,def);let _super=inst._zod.parse;defineLazyInternal(inst,"propValues",zod=>{let propValues={},undefinedCount=0;for(let option of zod.def.options){let pv=option._zod.propValues;if(!pv||Object.keys(pv).length===0)throw new Error(`Invalid discriminated union option at index "${zod.def.options.indexOf(option)}"`);pv[zod.def.discriminator]?.has(void 0)&&undefinedCount++;for(let[k,v]of Object.entries(pv)){Object.prototype.hasOwnProperty.call(propValues,k)||assignProp(propValues,k,new Set);for(let val of v)propValues[k].add(val)}}return!zod.def.unionFallback&&undefinedCount>1&&propValues[zod.def.discriminator]?.delete(void 0),propValues}),def.options.forEach((option,i)=>{let propShape=rawShape(option._zod.def);if(propShape&&!Object.prototype.hasOwnProperty.call(propShape,def.discriminator))throw new Error(`Invalid discriminated union option at index "${i}"`)});let disc=cached(()=>discriminatorMap(def));inst._zod.parse=(payload,ctx)=>{let input=payload.value;if(!isObject(input))return payload.issues.push({code:"invalid_type",expected:"object",input,inst}),payload;let value=input?.[def.discriminator],opt=disc.value.get(value);return opt&&(value!==void 0||ctx.direction!=="backward")?opt._zod.run(payload,ctx):def.unionFallback||ctx.direction==="backward"?_super(payload,ctx):(payload.issues.push({code:"invalid_union",errors:[],note:"No matching discriminator",discriminator:def.discriminator,options:Array.from(disc.value.keys()).filter(value2=>disc.value.get(value2)!==null),input,path:[def.discriminator],inst}),payload)}}),$ZodIntersection=$constructor("$ZodIntersection",(inst,def)=>{$ZodType.init(inst,def),inst._zod.parse=(payload,ctx)=>{let input=payload.value,left=def.left._zod.run({value:input,issues:[]},ctx),right=def.right._zod.run({value:input,issues:[]},ctx);return left instanceof Promise||right instanceof Promise?Promise.all([left,right]).then(([left2,right2])=>handleIntersectionResults(payload,left2,right2)):handleIntersectionResults(payload,left,right)}});function mergeValues(a,b){if(a===b)return{valid:!0,data:a};if(a instanceof Date&&b instanceof Date&&+a==+b)return{valid:!0,data:a};if(isPlainObject(a)&&isPlainObject(b)){let bKeys=Object.keys(b),sharedKeys=Object.keys(a).filter(key2=>bKeys.indexOf(key2)!==-1),newObj={...a,...b};Object.prototype.hasOwnProperty.call(newObj,"__proto__")&&delete newObj.__proto__;for(let key2 of sharedKeys){if(key2==="__proto__")continue;let sharedValue=mergeValues(a[key2],b[key2]);if(!sharedValue.valid)return{valid:!1,mergeErrorPath:[key2,...sharedValue.mergeErrorPath]};newObj[key2]=sharedValue.data}return{valid:!0,data:newObj}}if(Array.isArray(a)&&Array.isArray(b)){if(a.length!==b.length)return{valid:!1,mergeErrorPath:[]};let newArray=[];for(let index=0;index<a.length;index++){let itemA=a[index],itemB=b[index],sharedValue=mergeValues(itemA,itemB);if(!sharedValue.valid)return{valid:!1,mergeErrorPath:[index,...sharedValue.mergeErrorPath]};newArray.push(sharedValue.data)}return{valid:!0,data:newArray}}return{valid:!1,mergeErrorPath:[]}}function handleIntersectionResults(result,left,right){let unrecKeys=new Map,unrecIssue,keyIssues=new Map,collect=(iss,side)=>{let keys2;if(iss.code==="unrecognized_keys"&&!iss.path?.length)unrecIssue??(unrecIssue=iss),keys2=iss.keys;else if(iss.code==="invalid_key"&&iss.origin==="record"&&iss.path?.length===1){let k=String(iss.path[0]);keyIssues.has(k)||keyIssues.set(k,iss),keys2=[k]}else return!1;for(let k of keys2)unrecKeys.has(k)||unrecKeys.set(k,{}),unrecKeys.get(k)[side]=!0;return!0};for(let iss of left.issues)collect(iss,"l")||result.issues.push(iss);for(let iss of right.issues)collect(iss,"r")||result.issues.push(iss);let bothKeys=[...unrecKeys].filter(([,f])=>f.l&&f.r).map(([k])=>k);if(bothKeys.length){let aggregated=unrecIssue?bothKeys.filter(k=>unrecIssue.keys.includes(k)):[];aggregated.length&&result.issues.push({...unrecIssue,keys:aggregated});for(let k of bothKeys)!aggregated.includes(k)&&keyIssues.has(k)&&result.issues.push(keyIssues.get(k))}let merged3=mergeValues(left.value,right.value);if(!merged3.valid){if(aborted(result))return result;throw new Error(`Unmergable intersection. Error path: ${JSON.stringify(merged3.mergeErrorPath)}`)}return result.value=merged3.data,result}var $ZodRecord=$constructor("$ZodRecord",(inst,def)=>{$ZodType.init(inst,def);let memo2=globalConfig.memoizer;memo2?.attach(inst),inst._zod.parse=(payload,ctx)=>{let input=payload.value;if(!isPlainObject(input))return payload.issues.push({expected:"record",code:"invalid_type",input,inst}),payload;let proms=[],values=def.keyType._zod.values;if(values&&!def.partial){payload.value=memo2?memo2.alloc(inst,payload,{},ctx):{};let recordKeys=new Set;for(let key2 of values)if(typeof key2=="string"||typeof key2=="number"||typeof key2=="symbol"){if(recordKeys.add(typeof key2=="number"?key2.toString():key2),key2==="__proto__")continue;let keyResult=def.keyType._zod.run({value:key2,issues:[]},ctx);if(keyResult instanceof Promise)throw new Error("Async schemas not supported in object keys currently");if(keyResult.issues.length){payload.issues.push({code:"invalid_key",origin:"record",issues:keyResult.issues.map(iss=>finalizeIssue(iss,ctx,config())),input:key2,path:[key2],inst});continue}let outKey=keyResult.value;if(outKey==="__proto__")continue;let result=def.valueType._zod.run({value:input[key2],issues:[]},ctx);result instanceof Promise?proms.push(result.then(result2=>{result2.issues.length&&payload.issues.push(...prefixIssues(key2,result2.issues)),payload.value[outKey]=result2.value})):(result.issues.length&&payload.issues.push(...prefixIssues(key2,result.issues)),payload.value[outKey]=result.value)}let unrecognized;for(let key2 in input)if(!recordKeys.has(key2))if(def.mode==="loose"){if(key2==="__proto__")continue;payload.value[key2]=input[key2]}else unrecognized=unrecognized??[],unrecognized.push(key2);unrecognized&&unrecognized.length>0&&payload.issues.push({code:"unrecognized_keys",input,inst,keys:unrecognized,continue:!0})}else{payload.value=memo2?memo2.alloc(inst,payload,{},ctx):{};let unrecognized;for(let key2 of Reflect.ownKeys(input)){if(key2==="__proto__"||!Object.prototype.propertyIsEnumerable.call(input,key2))continue;let keyResult=def.keyType._zod.run({value:key2,issues:[]},ctx);if(keyResult instanceof Promise)throw new Error("Async schemas not supported in object keys currently");if(typeof key2=="string"&&number.test(key2)&&keyResult.issues.length){let retryResult=def.keyType._zod.run({value:Number(key2),issues:[]},ctx);if(retryResult instanceof Promise)throw new Error("Async schemas not supported in object keys currently");retryResult.issues.length===0&&(keyResult=retryResult)}if(keyResult.issues.length){def.mode==="loose"?payload.value[key2]=input[key2]:values?(unrecognized=unrecognized??[],unrecognized.push(key2)):payload.issues.push({code:"invalid_key",origin:"record",issues:keyResult.issues.map(iss=>finalizeIssue(iss,ctx,config())),input:key2,path:[key2],inst});continue}let outKey=keyResult.value;if(outKey==="__proto__")continue;let result=def.valueType._zod.run({value:input[key2],issues:[]},ctx);result instanceof Promise?proms.push(result.then(result2=>{result2.issues.length&&payload.issues.push(...prefixIssues(key2,result2.issues)),payload.value[outKey]=result2.value})):(result.issues.length&&payload.issues.push(...prefixIssues(key2,result.issues)),payload.value[outKey]=result.value)}unrecognized&&unrecognized.length>0&&payload.issues.push({code:"unrecognized_keys",input,inst,keys:unrecognized,continue:!0})}return proms.length?Promise.all(proms).then(()=>payload):payload}});var $ZodEnum=$constructor("$ZodEnum",(inst,def)=>{$ZodType.init(inst,def);let values=getEnumValues(def.entries),valuesSet=new Set(values);inst._zod.values=valuesSet,defineLazyInternal(inst,"pattern",zod=>{let patternValues=getEnumValues(zod.def.entries).filter(k=>propertyKeyTypes.has(typeof k));return new RegExp(patternValues.length?`^(${patternValues.map(o=>escapeRegex(o.toString())).join("|")})$`:"^[^\\s\\S]$")}),inst._zod.parse=(payload,_ctx)=>{let input=payload.value;return valuesSet.has(input)||payload.issues.push({code:"invalid_value",values,input,inst}),payload}}),$ZodLiteral=$constructor("$ZodLiteral",(inst,def)=>{$ZodType.init(inst,def);let values=new Set(def.values);inst._zod.values=values,defineLazyInternal(inst,"pattern",zod=>{let vals=zod.def.values;return new RegExp(vals.length?`^(${vals.map(o=>typeof o=="string"?escapeRegex(o):o?escapeRegex(o.toString()):String(o)).join("|")})$`:"^[^\\s\\S]$")}),inst._zod.parse=(payload,_ctx)=>{let input=payload.value;return values.has(input)||payload.issues.push({code:"invalid_value",values:def.values,input,inst}),payload}});var $ZodTransform=$constructor("$ZodTransform",(inst,def)=>{$ZodType.init(inst,def),inst._zod.optin="optional",globalConfig.memoizer?.guard(inst),inst._zod.parse=(payload,ctx)=>{if(ctx.direction==="backward")throw new $ZodEncodeError(inst.constructor.name);let _out=def.transform(payload.value,payload);if(ctx.async)return(_out instanceof Promise?_out:Promise.resolve(_out)).then(output2=>(payload.value=output2,payload));if(_out instanceof Promise)throw new $ZodAsyncError;return payload.value=_out,payload}});function handleOptionalResult(payload,result){return payload.value=result.issues.length?void 0:result.value,payload}var $ZodOptional=$constructor("$ZodOptional",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"optin",zod=>zod.def.innerType._zod.optin==="defaulted"?"defaulted":"optional"),inst._zod.optout="optional",defineLazyInternal(inst,"values",zod=>{let values=zod.def.innerType._zod.values;return values?new Set([...values,void 0]):void 0}),defineLazyInternal(inst,"pattern",zod=>{let pattern=zod.def.innerType._zod.pattern;return pattern?new RegExp(`^(${cleanRegex(pattern.source)})?$`):void 0}),inst._zod.parse=(payload,ctx)=>{if(payload.value===void 0){if(def.innerType._zod.optin!=="defaulted")return payload;let result=def.innerType._zod.run({value:payload.value,issues:[]},ctx);return result instanceof Promise?result.then(result2=>handleOptionalResult(payload,result2)):handleOptionalResult(payload,result)}return def.innerType._zod.run(payload,ctx)}}),$ZodExactOptional=$constructor("$ZodExactOptional",(inst,def)=>{$ZodOptional.init(inst,def),defineLazyInternal(inst,"values",zod=>zod.def.innerType._zod.values),defineLazyInternal(inst,"pattern",zod=>zod.def.innerType._zod.pattern),inst._zod.parse=(payload,ctx)=>def.innerType._zod.run(payload,ctx)}),$ZodNullable=$constructor("$ZodNullable",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"optin",zod=>zod.def.innerType._zod.optin),defineLazyInternal(inst,"optout",zod=>zod.def.innerType._zod.optout),defineLazyInternal(inst,"pattern",zod=>{let pattern=zod.def.innerType._zod.pattern;return pattern?new RegExp(`^(${cleanRegex(pattern.source)}|null)$`):void 0}),defineLazyInternal(inst,"values",zod=>zod.def.innerType._zod.values?new Set([...zod.def.innerType._zod.values,null]):void 0),inst._zod.parse=(payload,ctx)=>payload.value===null?payload:def.innerType._zod.run(payload,ctx)}),$ZodDefault=$constructor("$ZodDefault",(inst,def)=>{$ZodType.init(inst,def),inst._zod.optin="defaulted",defineLazyInternal(inst,"values",zod=>zod.def.innerType._zod.values),inst._zod.parse=(payload,ctx)=>{if(ctx.direction==="backward")return def.innerType._zod.run(payload,ctx);if(payload.value===void 0)return payload.value=def.defaultValue,payload;let result=def.innerType._zod.run(payload,ctx);return result instanceof Promise?result.then(result2=>handleDefaultResult(result2,def)):handleDefaultResult(result,def)}});function handleDefaultResult(payload,def){return payload.value===void 0&&(payload.value=def.defaultValue),payload}var $ZodPrefault=$constructor("$ZodPrefault",(inst,def)=>{$ZodType.init(inst,def),inst._zod.optin="defaulted",defineLazyInternal(inst,"values",zod=>zod.def.innerType._zod.values),inst._zod.parse=(payload,ctx)=>(ctx.direction==="backward"||payload.value===void 0&&(payload.value=def.defaultValue),def.innerType._zod.run(payload,ctx))}),$ZodNonOptional=$constructor("$ZodNonOptional",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"values",zod=>{let v=zod.def.innerType._zod.values;return v?new Set([...v].filter(x=>x!==void 0)):void 0}),inst._zod.parse=(payload,ctx)=>{let result=def.innerType._zod.run(payload,ctx);return result instanceof Promise?result.then(result2=>handleNonOptionalResult(result2,inst)):handleNonOptionalResult(result,inst)}});function handleNonOptionalResult(payload,inst){return!payload.issues.length&&payload.value===void 0&&payload.issues.push({code:"invalid_type",expected:"nonoptional",input:payload.value,inst}),payload}function handleCatchResult(payload,result,def,ctx){return result.issues.length?(payload.value=def.catchValue({...result,value:payload.value,error:{issues:result.issues.map(iss=>finalizeIssue(iss,ctx,config()))},input:payload.value}),payload):(payload.value=result.value,result.memo&&(payload.memo=!0),payload)}var $ZodCatch=$constructor("$ZodCatch",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"optin",zod=>zod.def.innerType._zod.optin==="defaulted"?"defaulted":"optional"),defineLazyInternal(inst,"optout",zod=>zod.def.innerType._zod.optout),defineLazyInternal(inst,"values",zod=>zod.def.innerType._zod.values),inst._zod.parse=(payload,ctx)=>{if(ctx.direction==="backward")return def.innerType._zod.run(payload,ctx);let result=def.innerType._zod.run({value:payload.value,issues:[]},ctx);return result instanceof Promise?result.then(result2=>handleCatchResult(payload,result2,def,ctx)):handleCatchResult(payload,result,def,ctx)}});var $ZodPipe=$constructor("$ZodPipe",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"values",zod=>zod.def.in._zod.values),defineLazyInternal(inst,"optin",zod=>zod.def.in._zod.optin),defineLazyInternal(inst,"optout",zod=>zod.def.out._zod.optout),defineLazyInternal(inst,"propValues",zod=>zod.def.in._zod.propValues),inst._zod.parse=(payload,ctx)=>{if(ctx.direction==="backward"){let right=def.out._zod.run(payload,ctx);return right instanceof Promise?right.then(right2=>handlePipeResult(right2,def.in,ctx)):handlePipeResult(right,def.in,ctx)}let left=def.in._zod.run(payload,ctx);return left instanceof Promise?left.then(left2=>handlePipeResult(left2,def.out,ctx)):handlePipeResult(left,def.out,ctx)}});function handlePipeResult(left,next,ctx){return left.issues.some(iss=>iss.code!=="unrecognized_keys")?(left.aborted=!0,left):next._zod.run({value:left.value,issues:left.issues},ctx)}var $ZodReadonly=$constructor("$ZodReadonly",(inst,def)=>{$ZodType.init(inst,def),defineLazyInternal(inst,"propValues",zod=>zod.def.innerType._zod.propValues),defineLazyInternal(inst,"values",zod=>zod.def.innerType._zod.values),defineLazyInternal(inst,"optin",zod=>zod.def.innerType?._zod?.optin),defineLazyInternal(inst,"optout",zod=>zod.def.innerType?._zod?.optout),inst._zod.parse=(payload,ctx)=>{if(ctx.direction==="backward")return def.innerType._zod.run(payload,ctx);let result=def.innerType._zod.run(payload,ctx);return result instanceof Promise?result.then(handleReadonlyResult):handleReadonlyResult(result)}});function handleReadonlyResult(payload){return payload.memo||(payload.value=Object.freeze(payload.value)),payload}var $ZodCustom=$constructor("$ZodCustom",(inst,def)=>{$ZodCheck.init(inst,def),$ZodType.init(inst,def),inst._zod.parse=(payload,_)=>payload,inst._zod.check=payload=>{let input=payload.value,r=def.fn(input);if(r instanceof Promise)return r.then(r2=>handleRefineResult(r2,payload,input,inst));handleRefineResult(r,payload,input,inst)}});function handleRefineResult(result,payload,input,inst){if(!result){let _iss={code:"custom",input,inst,path:[...inst._zod.def.path??[]],continue:!inst._zod.def.abort};inst._zod.def.params&&(_iss.params=inst._zod.def.params),payload.issues.push(issue(_iss))}}var $ZodCyclicError=class extends Error{constructor(){super("Cannot parse a reference cycle that closes through a transform"),this.name="ZodCyclicError"}},STATE="~memo",NO_ISSUES=[];function isRef(value){return value!==null&&typeof value=="object"}function cloneIssues(issues){return issues.map(iss=>iss.path?{...iss,path:iss.path.slice()}:{...iss})}var recursive=new WeakMap,NONE=0,ASSUMED=1,PROVEN=2;function isRecursive(inst,stack,resolve){let cached2=recursive.get(inst);if(cached2!==void 0)return cached2?PROVEN:NONE;if(stack.has(inst))return PROVEN;stack.add(inst);let result=NONE,check=child=>{if(result!==PROVEN&&child?._zod){let answer=isRecursive(child,stack,resolve);answer>result&&(result=answer)}},shape=(sh,spread2)=>{let answer=NONE;for(let key2 of Reflect.ownKeys(sh)){let desc=Object.getOwnPropertyDescriptor(sh,key2);if(spread2&&!desc.enumerable)continue;let child=desc.get?ASSUMED:desc.value?._zod?isRecursive(desc.value,stack,resolve):NONE;child>answer&&(answer=child)}return answer},merge2=answer=>{answer>result&&(result=answer)},def=inst._zod.def,kind2=def.type;switch(kind2){case"object":{let raw=rawShape(def);merge2(raw?shape(raw,!0):ASSUMED),check(def.catchall);break}case"array":check(def.element);break;case"tuple":for(let el of def.items)check(el);check(def.rest);break;case"record":case"map":check(def.keyType),check(def.valueType);break;case"set":check(def.valueType);break;case"union":for(let el of def.options)check(el);break;case"intersection":check(def.left),check(def.right);break;case"optional":case"nullable":case"default":case"prefault":case"catch":case"readonly":case"nonoptional":case"promise":case"success":check(def.innerType);break;case"pipe":check(def.in),check(def.out);break;case"function":check(def.input),check(def.output);break;case"lazy":{let inner=def._cachedInner??(resolve?inst._zod.innerType:void 0);merge2(inner?isRecursive(inner,stack,!1):ASSUMED);break}case"template_literal":case"string":case"number":case"int":case"boolean":case"bigint":case"symbol":case"undefined":case"null":case"void":case"never":case"any":case"unknown":case"date":case"nan":case"enum":case"literal":case"file":case"transform":case"custom":break;default:for(let key2 in def){let desc=Object.getOwnPropertyDescriptor(def,key2);if(!desc||desc.get)continue;let value=desc.value;if(!(!value||typeof value!="object")){if(value._zod)check(value);else if(Array.isArray(value))for(let el of value)check(el)}}}return stack.delete(inst),settle(inst,result)}function settle(inst,answer){return answer!==ASSUMED&&recursive.set(inst,answer===PROVEN),answer}function bucketFor(state,inst){let bucket=state.buckets.get(inst);return bucket||(bucket=new WeakMap,state.buckets.set(inst,bucket)),bucket}var handoff,open=[],memo={alloc(_inst,payload,empty2){let bucket=handoff;if(!bucket)return empty2;handoff=void 0;let entry={value:empty2,issues:null};return bucket.set(payload.value,entry),open.push(entry),empty2},guard(inst){var _a3;(_a3=inst._zod).deferred??(_a3.deferred=[]),inst._zod.deferred.push(()=>{let base=inst._zod.parse,wrapped=(payload,ctx)=>{if(ctx.direction!=="backward"&&isBackEdge(ctx,payload.value))throw new $ZodCyclicError;return base(payload,ctx)};inst._zod.parse=wrapped,inst._zod.run===base&&(inst._zod.run=wrapped)})},attach(inst){var _a3;let isRecursiveInst,rechecked=!1,lastCtx,lastBucket;(_a3=inst._zod).deferred??(_a3.deferred=[]),inst._zod.deferred.push(()=>{let base=inst._zod.parse,wrapped=(payload,ctx)=>{if(isRecursiveInst===void 0){let walked=isRecursive(inst,new Set,!1);if(walked===NONE)return inst._zod.parse=base,inst._zod.run===wrapped&&(inst._zod.run=base),base(payload,ctx);walked===PROVEN||rechecked?isRecursiveInst=!0:rechecked=!0}let input=payload.value;if(!isRef(input))return base(payload,ctx);let state=ctx[STATE];state||(state={buckets:new WeakMap,backEdges:void 0},ctx[STATE]=state);let bucket;lastCtx===ctx?bucket=lastBucket:(bucket=bucketFor(state,inst),lastCtx=ctx,lastBucket=bucket);let hit=bucket.get(input);if(hit)return payload.value=hit.value,hit.issues?hit.issues.length&&payload.issues.push(...cloneIssues(hit.issues)):(payload.memo=!0,state.backEdges??(state.backEdges=new WeakSet),state.backEdges.add(hit.value)),payload;handoff=bucket;let depth=open.length,result=base(payload,ctx);handoff=void 0;let entry=open.length>depth?open.pop():void 0;return result instanceof Promise?result.then(r=>(entry&&(entry.issues=r.issues.length?cloneIssues(r.issues):NO_ISSUES),r)):(entry&&(entry.issues=result.issues.length?cloneIssues(result.issues):NO_ISSUES),result)};inst._zod.parse=wrapped,inst._zod.run===base&&(inst._zod.run=wrapped)})}};function memoizer(){return memo}function isBackEdge(ctx,value){let backEdges=ctx[STATE]?.backEdges;return backEdges!==void 0&&isRef(value)&&backEdges.has(value)}var error=()=>{let Sizable={string:{unit:"characters",verb:"to have"},file:{unit:"bytes",verb:"to have"},array:{unit:"items",verb:"to have"},set:{unit:"items",verb:"to have"},map:{unit:"entries",verb:"to have"}};function getSizing(origin){return Sizable[origin]??null}let FormatDictionary={regex:"input",email:"email address",url:"URL",emoji:"emoji",uuid:"UUID",uuidv4:"UUIDv4",uuidv6:"UUIDv6",nanoid:"nanoid",guid:"GUID",cuid:"cuid",cuid2:"cuid2",ulid:"ULID",xid:"XID",ksuid:"KSUID",datetime:"ISO datetime",date:"ISO date",time:"ISO time",duration:"ISO duration",ipv4:"IPv4 address",ipv6:"IPv6 address",mac:"MAC address",cidrv4:"IPv4 range",cidrv6:"IPv6 range",base64:"base64-encoded string",base64url:"base64url-encoded string",json_string:"JSON string",e164:"E.164 number",currency_code:"currency code",credit_card:"credit card number",iban:"IBAN",jwt:"JWT",template_literal:"input"},TypeDictionary={nan:"NaN"};function getTypeName(type,input){return type==="number"&&typeof input=="number"&&!Number.isFinite(input)?String(input):TypeDictionary[type]??type}return issue2=>{switch(issue2.code){case"invalid_type":{let expected=getTypeName(issue2.expected),receivedType=parsedType(issue2.input),received=getTypeName(receivedType,issue2.input);return`Invalid input: expected ${expected}, received ${received}`}case"invalid_value":return issue2.values.length===1?`Invalid input: expected ${stringifyPrimitive(issue2.values[0])}`:`Invalid option: expected one of ${joinValues(issue2.values,"|")}`;case"too_big":{let adj=issue2.exact?"exactly ":issue2.inclusive?"<=":"<",sizing=getSizing(issue2.origin);return sizing?`Too big: expected ${issue2.origin??"value"} to have ${adj}${issue2.maximum.toString()} ${sizing.unit??"elements"}`:`Too big: expected ${issue2.origin??"value"} to be ${adj}${issue2.maximum.toString()}`}case"too_small":{let adj=issue2.exact?"exactly ":issue2.inclusive?">=":">",sizing=getSizing(issue2.origin);return sizing?`Too small: expected ${issue2.origin} to have ${adj}${issue2.minimum.toString()} ${sizing.unit}`:`Too small: expected ${issue2.origin} to be ${adj}${issue2.minimum.toString()}`}case"invalid_format":{let _issue=issue2;return _issue.format==="starts_with"?`Invalid string: must start with "${_issue.prefix}"`:_issue.format==="ends_with"?`Invalid string: must end with "${_issue.suffix}"`:_issue.format==="includes"?`Invalid string: must include "${_issue.includes}"`:_issue.format==="regex"?`Invalid string: must match pattern ${_issue.pattern}`:`Invalid ${FormatDictionary[_issue.format]??issue2.format}`}case"not_multiple_of":return`Invalid number: must be a multiple of ${issue2.divisor}`;case"unrecognized_keys":return`Unrecognized key${issue2.keys.length>1?"s":""}: ${joinValues(issue2.keys,", ")}`;case"invalid_key":return`Invalid key in ${issue2.origin}`;case"invalid_union":return issue2.options&&Array.isArray(issue2.options)&&issue2.options.length>0?`Invalid discriminator value. Expected ${issue2.options.map(o=>`'${o}'`).join(" | ")}`:issue2.inclusive===!1?"Invalid input: more than one option matched":"Invalid input";case"invalid_element":return`Invalid value in ${issue2.origin}`;default:return"Invalid input"}}};function en_default(){return{localeError:error()}}var _a2;var $ZodRegistry=class{constructor(){this._map=new WeakMap,this._idmap=new Map}add(schema17,..._meta){let meta2=_meta[0];return this._map.set(schema17,meta2),meta2&&typeof meta2=="object"&&"id"in meta2&&this._idmap.set(meta2.id,schema17),this}clear(){return this._map=new WeakMap,this._idmap=new Map,this}remove(schema17){let meta2=this._map.get(schema17);return meta2&&typeof meta2=="object"&&"id"in meta2&&this._idmap.delete(meta2.id),this._map.delete(schema17),this}get(schema17){let p=schema17._zod.parent;if(p){let pm={...this.get(p)??{}};delete pm.id;let f={...pm,...this._map.get(schema17)};return Object.keys(f).length?f:void 0}return this._map.get(schema17)}has(schema17){return this._map.has(schema17)}};function registry(){return new $ZodRegistry}(_a2=globalThis).__zod_globalRegistry??(_a2.__zod_globalRegistry=registry());var globalRegistry=globalThis.__zod_globalRegistry;function snapshotChecks(def){return def.checks&&(def.checks=[...def.checks]),def}function _string(Class2,params){return new Class2(snapshotChecks({type:"string",...normalizeParams(params)}))}function _email(Class2,params){return new Class2({type:"string",format:"email",check:"string_format",abort:!1,...normalizeParams(params)})}function _guid(Class2,params){return new Class2({type:"string",format:"guid",check:"string_format",abort:!1,...normalizeParams(params)})}function _uuid(Class2,params){return new Class2({type:"string",format:"uuid",check:"string_format",abort:!1,...normalizeParams(params)})}function _uuidv4(Class2,params){return new Class2({type:"string",format:"uuid",check:"string_format",abort:!1,version:"v4",...normalizeParams(params)})}function _uuidv6(Class2,params){return new Class2({type:"string",format:"uuid",check:"string_format",abort:!1,version:"v6",...normalizeParams(params)})}function _uuidv7(Class2,params){return new Class2({type:"string",format:"uuid",check:"string_format",abort:!1,version:"v7",...normalizeParams(params)})}function _url(Class2,params){return new Class2({type:"string",format:"url",check:"string_format",abort:!1,...normalizeParams(params)})}function _emoji2(Class2,params){return new Class2({type:"string",format:"emoji",check:"string_format",abort:!1,...normalizeParams(params)})}function _nanoid(Class2,params){return new Class2({type:"string",format:"nanoid",check:"string_format",abort:!1,...normalizeParams(params)})}function _cuid(Class2,params){return new Class2({type:"string",format:"cuid",check:"string_format",abort:!1,...normalizeParams(params)})}function _cuid2(Class2,params){return new Class2({type:"string",format:"cuid2",check:"string_format",abort:!1,...normalizeParams(params)})}function _ulid(Class2,params){return new Class2({type:"string",format:"ulid",check:"string_format",abort:!1,...normalizeParams(params)})}function _xid(Class2,params){return new Class2({type:"string",format:"xid",check:"string_format",abort:!1,...normalizeParams(params)})}function _ksuid(Class2,params){return new Class2({type:"string",format:"ksuid",check:"string_format",abort:!1,...normalizeParams(params)})}function _ipv4(Class2,params){return new Class2({type:"string",format:"ipv4",check:"string_format",abort:!1,...normalizeParams(params)})}function _ipv6(Class2,params){return new Class2({type:"string",format:"ipv6",check:"string_format",abort:!1,...normalizeParams(params)})}function _cidrv4(Class2,params){return new Class2({type:"string",format:"cidrv4",check:"string_format",abort:!1,...normalizeParams(params)})}function _cidrv6(Class2,params){return new Class2({type:"string",format:"cidrv6",check:"string_format",abort:!1,...normalizeParams(params)})}function _base64(Class2,params){return new Class2({type:"string",format:"base64",check:"string_format",abort:!1,...normalizeParams(params)})}function _base64url(Class2,params){return new Class2({type:"string",format:"base64url",check:"string_format",abort:!1,...normalizeParams(params)})}function _e164(Class2,params){return new Class2({type:"string",format:"e164",check:"string_format",abort:!1,...normalizeParams(params)})}function _jwt(Class2,params){return new Class2({type:"string",format:"jwt",check:"string_format",abort:!1,...normalizeParams(params)})}function _isoDateTime(Class2,params){return new Class2({type:"string",format:"datetime",check:"string_format",offset:!1,local:!1,precision:null,...normalizeParams(params)})}function _isoDate(Class2,params){return new Class2({type:"string",format:"date",check:"string_format",...normalizeParams(params)})}function _isoTime(Class2,params){return new Class2({type:"string",format:"time",check:"string_format",precision:null,...normalizeParams(params)})}function _isoDuration(Class2,params){return new Class2({type:"string",format:"duration",check:"string_format",...normalizeParams(params)})}function _number(Class2,params){return new Class2(snapshotChecks({type:"number",checks:[],...normalizeParams(params)}))}function _int(Class2,params){return new Class2({type:"number",check:"number_format",abort:!1,format:"safeint",...normalizeParams(params)})}function _boolean(Class2,params){return new Class2({type:"boolean",...normalizeParams(params)})}function _unknown(Class2){return new Class2({type:"unknown"})}function _never(Class2,params){return new Class2({type:"never",...normalizeParams(params)})}function _lt(value,params){return new $ZodCheckLessThan({check:"less_than",...normalizeParams(params),value,inclusive:!1})}function _lte(value,params){return new $ZodCheckLessThan({check:"less_than",...normalizeParams(params),value,inclusive:!0})}function _gt(value,params){return new $ZodCheckGreaterThan({check:"greater_than",...normalizeParams(params),value,inclusive:!1})}function _gte(value,params){return new $ZodCheckGreaterThan({check:"greater_than",...normalizeParams(params),value,inclusive:!0})}function _multipleOf(value,params){return new $ZodCheckMultipleOf({check:"multiple_of",...normalizeParams(params),value})}function _maxLength(maximum,params){return new $ZodCheckMaxLength({check:"max_length",...normalizeParams(params),maximum})}function _minLength(minimum,params){return new $ZodCheckMinLength({check:"min_length",...normalizeParams(params),minimum})}function _length(length,params){return new $ZodCheckLengthEquals({check:"length_equals",...normalizeParams(params),length})}function _regex(pattern,params){return new $ZodCheckRegex({check:"string_format",format:"regex",...normalizeParams(params),pattern})}function _lowercase(params){return new $ZodCheckLowerCase({check:"string_format",format:"lowercase",...normalizeParams(params)})}function _uppercase(params){return new $ZodCheckUpperCase({check:"string_format",format:"uppercase",...normalizeParams(params)})}function _includes(includes,params){return new $ZodCheckIncludes({check:"string_format",format:"includes",...normalizeParams(params),includes})}function _startsWith(prefix,params){return new $ZodCheckStartsWith({check:"string_format",format:"starts_with",...normalizeParams(params),prefix})}function _endsWith(suffix,params){return new $ZodCheckEndsWith({check:"string_format",format:"ends_with",...normalizeParams(params),suffix})}function _overwrite(tx){return new $ZodCheckOverwrite({check:"overwrite",tx})}function _normalize(form){return _overwrite(input=>input.normalize(form))}function _trim(){return _overwrite(input=>input.trim())}function _toLowerCase(){return _overwrite(input=>input.toLowerCase())}function _toUpperCase(){return _overwrite(input=>input.toUpperCase())}function _slugify(){return _overwrite(input=>slugify(input))}function _array(Class2,element,params){return new Class2({type:"array",element,...normalizeParams(params)})}function _refine(Class2,fn,_params){return new Class2({type:"custom",check:"custom",fn,...normalizeParams(_params)})}function _superRefine(fn,params){let ch=_check(payload=>(payload.addIssue=issue2=>{if(typeof issue2=="string")payload.issues.push(issue(issue2,payload.value,ch._zod.def));else{let _issue=issue2;_issue.fatal&&(_issue.continue=!1),_issue.code??(_issue.code="custom"),"input"in _issue||(_issue.input=payload.value),_issue.inst??(_issue.inst=ch),_issue.continue??(_issue.continue=!ch._zod.def.abort),payload.issues.push(issue(_issue))}},fn(payload.value,payload)),params);return ch}function _check(fn,params){let ch=new $ZodCheck({check:"custom",...normalizeParams(params)});return ch._zod.check=fn,ch}function assignProps(target,...sources){for(let source of sources)for(let key2 of Reflect.ownKeys(source))Object.prototype.propertyIsEnumerable.call(source,key2)&&assignProp(target,key2,source[key2]);return target}function initializeContext(params){let target=params?.target??"draft-2020-12";return target==="draft-4"&&(target="draft-04"),target==="draft-7"&&(target="draft-07"),{processors:params.processors??{},metadataRegistry:params?.metadata??globalRegistry,target,unrepresentable:params?.unrepresentable??"throw",override:params?.override??(()=>{}),io:params?.io??"output",counter:0,seen:new Map,sharedDefsExtractedFor:void 0,sharedEmitDoneFor:void 0,cycles:params?.cycles??"ref",reused:params?.reused??"inline",intersections:[],deferred:[],external:params?.external??void 0}}function handleUnrepresentable(schema17,ctx,json,params,message){let result=typeof ctx.unrepresentable=="function"?ctx.unrepresentable({zodSchema:schema17,path:params.path,message}):ctx.unrepresentable;if(result==="any")return!1;if(result===void 0||result==="throw")throw new Error(message);return Object.assign(json,result),!0}function processSchema(schema17,ctx,_params={path:[],schemaPath:[]}){var _a3;let def=schema17._zod.def,seen=ctx.seen.get(schema17);if(seen)return seen.count++,_params.schemaPath.includes(schema17)&&(seen.cycle=_params.path),seen.schema;let result={schema:{},count:1,cycle:void 0,path:_params.path};ctx.seen.set(schema17,result),ctx.sharedDefsExtractedFor=void 0,ctx.sharedEmitDoneFor=void 0;let overrideSchema=schema17._zod.toJSONSchema?.();if(overrideSchema)result.schema=overrideSchema;else{let params={..._params,schemaPath:[..._params.schemaPath,schema17],path:_params.path};if(schema17._zod.processJSONSchema)schema17._zod.processJSONSchema(ctx,result.schema,params);else{let _json=result.schema,processor=ctx.processors[def.type];if(!processor)throw new Error(`[toJSONSchema]: Non-representable type encountered: ${def.type}`);processor(schema17,ctx,_json,params)}let parent=schema17._zod.parent;parent&&(result.ref||(result.ref=parent),processSchema(parent,ctx,params),ctx.seen.get(parent).isParent=!0)}let meta2=ctx.metadataRegistry.get(schema17);return meta2&&assignProps(result.schema,meta2),ctx.io==="input"&&isTransforming(schema17)&&(delete result.schema.examples,delete result.schema.default),ctx.io==="input"&&"_prefault"in result.schema&&((_a3=result.schema).default??(_a3.default=result.schema._prefault)),delete result.schema._prefault,ctx.seen.get(schema17).schema}function encodeJSONPointerSegment(segment){return segment.replace(/~/g,"~0").replace(/\//g,"~1")}function extractDefs(ctx,schema17){let root=ctx.seen.get(schema17);if(!root)throw new Error("Unprocessed schema. This is a bug in Zod.");if(ctx.external&&ctx.sharedDefsExtractedFor===ctx.external)return;let idToSchema=new Map;for(let entry of ctx.seen.entries()){let id=ctx.metadataRegistry.get(entry[0])?.id;if(id){let existing=idToSchema.get(id);if(existing&&existing!==entry[0])throw new Error(`Duplicate schema id "${id}" detected during JSON Schema conversion. Two different schemas cannot share the same id when converted together.`);idToSchema.set(id,entry[0])}}let makeURI=entry=>{let defsSegment=ctx.target==="draft-2020-12"?"$defs":"definitions";if(ctx.external){let externalId=ctx.external.registry.get(entry[0])?.id,uriGenerator=ctx.external.uri??(id2=>id2);if(externalId)return{ref:uriGenerator(externalId)};let id=entry[1].defId??entry[1].schema.id??`schema${ctx.counter++}`;return entry[1].defId=id,{defId:id,ref:`${uriGenerator("__shared")}#/${defsSegment}/${encodeJSONPointerSegment(id)}`}}let uriPrefix="#",defUriPrefix=`${uriPrefix}/${defsSegment}/`;if(entry[1]===root&&!entry[1].schema.id)return{ref:uriPrefix};let defId=entry[1].schema.id??`__schema${ctx.counter++}`;return{defId,ref:defUriPrefix+encodeJSONPointerSegment(defId)}},extractToDef=entry=>{if(entry[1].schema.$ref)return;let seen=entry[1],{ref,defId}=makeURI(entry);seen.def={...seen.schema},defId&&(seen.defId=defId);let schema18=seen.schema;for(let key2 in schema18)delete schema18[key2];schema18.$ref=ref};if(ctx.cycles==="throw")for(let entry of ctx.seen.entries()){let seen=entry[1];if(seen.cycle)throw new Error(`Cycle detected: #/${seen.cycle?.join("/")}/<root>

Set the \`cycles\` parameter to \`"ref"\` to resolve cyclical schemas with defs.`)}for(let entry of ctx.seen.entries()){let seen=entry[1];if(schema17===entry[0]){extractToDef(entry);continue}if(ctx.external){let ext=ctx.external.registry.get(entry[0])?.id;if(schema17!==entry[0]&&ext){extractToDef(entry);continue}}if(ctx.metadataRegistry.get(entry[0])?.id){extractToDef(entry);continue}if(seen.cycle){extractToDef(entry);continue}seen.count>1&&ctx.reused==="ref"&&extractToDef(entry)}ctx.external&&(ctx.sharedDefsExtractedFor=ctx.external)}function compactTypeUnion(schema17){let options3=schema17.anyOf;if(!Array.isArray(options3)||options3.length===0||schema17.type!==void 0)return;let types=[];for(let option of options3){if(!option||typeof option!="object")return;compactTypeUnion(option);let keys2=Object.keys(option);if(keys2.length!==1||keys2[0]!=="type")return;let type=option.type;for(let member of Array.isArray(type)?type:[type]){if(typeof member!="string")return;types.includes(member)||types.push(member)}}delete schema17.anyOf,schema17.type=types.length===1?types[0]:types}var FOLDABLE_KEYS=new Set(["type","properties","required","additionalProperties"]),UNION_KEYS=["oneOf","anyOf"];function undeclaredConstraint(member){let extra=member.additionalProperties;return extra===void 0||extra===!1||typeof extra!="object"||extra===null?null:Object.keys(extra).length?extra:null}function foldObjects(members2){let objects=[];for(let member of members2){if(typeof member!="object"||member.type!=="object")return null;for(let key2 in member)if(!FOLDABLE_KEYS.has(key2))return null;objects.push(member)}let properties={},required2=new Set;for(let object2 of objects){for(let key2 in object2.properties){if(Object.prototype.hasOwnProperty.call(properties,key2))continue;let parts2=[];for(let other of objects){let part2=other.properties?.[key2]??undeclaredConstraint(other);part2!=null&&(parts2.some(seen=>JSON.stringify(seen)===JSON.stringify(part2))||parts2.push(part2))}let merged3=parts2.length===1?parts2[0]:foldObjects(parts2)??{allOf:parts2};assignProp(properties,key2,merged3)}for(let key2 of object2.required??[])required2.add(key2)}let folded={type:"object",properties};if(required2.size&&(folded.required=[...required2]),objects.every(object2=>object2.additionalProperties===!1))folded.additionalProperties=!1;else{let constraints=[];for(let object2 of objects){let constraint=undeclaredConstraint(object2);constraint&&!constraints.some(seen=>JSON.stringify(seen)===JSON.stringify(constraint))&&constraints.push(constraint)}constraints.length===1?folded.additionalProperties=constraints[0]:constraints.length>1&&(folded.additionalProperties={allOf:constraints})}return folded}function foldIntersection(json){let allOf=json.allOf;if(!Array.isArray(allOf)||allOf.length<2)return;for(let key2 of FOLDABLE_KEYS)if(key2 in json)return;let unions=allOf.filter(m=>UNION_KEYS.some(k=>Array.isArray(m[k]))),folded=null;if(!unions.length)folded=foldObjects(allOf);else{let union2=unions[0],keyword=UNION_KEYS.find(k=>Array.isArray(union2[k]));if(Object.keys(union2).length!==1)return;let rest=allOf.filter(m=>m!==union2),branches=union2[keyword].map(branch=>foldObjects([...rest,branch]));if(branches.some(b=>!b))return;folded={[keyword]:branches}}folded&&(delete json.allOf,assignProps(json,folded))}function finalize(ctx,schema17){let root=ctx.seen.get(schema17);if(!root)throw new Error("Unprocessed schema. This is a bug in Zod.");let flattenRef=zodSchema=>{let seen=ctx.seen.get(zodSchema);if(seen.ref===null)return;let schema18=seen.def??seen.schema,_cached={...schema18},ref=seen.ref;if(seen.ref=null,ref){flattenRef(ref);let refSeen=ctx.seen.get(ref),refSchema=refSeen.schema;if(refSchema.$ref&&(ctx.target==="draft-07"||ctx.target==="draft-04"||ctx.target==="openapi-3.0")?(schema18.allOf=schema18.allOf??[],schema18.allOf.push(refSchema)):assignProps(schema18,refSchema),assignProps(schema18,_cached),zodSchema._zod.parent===ref)for(let key2 in schema18)key2==="$ref"||key2==="allOf"||key2 in _cached||delete schema18[key2];if(refSchema.$ref&&refSeen.def)for(let key2 in schema18)key2==="$ref"||key2==="allOf"||key2 in refSeen.def&&JSON.stringify(schema18[key2])===JSON.stringify(refSeen.def[key2])&&delete schema18[key2]}let parent=zodSchema._zod.parent;if(parent&&parent!==ref){flattenRef(parent);let parentSeen=ctx.seen.get(parent);if(parentSeen?.schema.$ref&&(schema18.$ref=parentSeen.schema.$ref,parentSeen.def))for(let key2 in schema18)key2==="$ref"||key2==="allOf"||key2 in parentSeen.def&&JSON.stringify(schema18[key2])===JSON.stringify(parentSeen.def[key2])&&delete schema18[key2]}ctx.override({zodSchema,jsonSchema:schema18,path:seen.path??[]})};if(!ctx.external||ctx.sharedEmitDoneFor!==ctx.external){for(let entry of[...ctx.seen.entries()].reverse())flattenRef(entry[0]);if(ctx.target!=="openapi-3.0")for(let entry of ctx.seen.entries())compactTypeUnion(entry[1].def??entry[1].schema);for(let rewrite of ctx.deferred)rewrite();if(ctx.intersections.length){let carriers=new Map;for(let seen of ctx.seen.values())for(let json of[seen.schema,seen.def]){let allOf=json?.allOf;if(!Array.isArray(allOf))continue;let existing=carriers.get(allOf);existing?existing.push(json):carriers.set(allOf,[json])}for(let allOf of ctx.intersections)for(let json of carriers.get(allOf)??[])foldIntersection(json)}}let result={};if(ctx.target==="draft-2020-12"?result.$schema="https://json-schema.org/draft/2020-12/schema":ctx.target==="draft-07"?result.$schema="http://json-schema.org/draft-07/schema#":ctx.target==="draft-04"?result.$schema="http://json-schema.org/draft-04/schema#":ctx.target,ctx.external?.uri){let id=ctx.external.registry.get(schema17)?.id;if(!id)throw new Error("Schema is missing an `id` property");result.$id=ctx.external.uri(id)}assignProps(result,root.defId?root.schema:root.def??root.schema);let rootMetaId=ctx.metadataRegistry.get(schema17)?.id;rootMetaId!==void 0&&result.id===rootMetaId&&delete result.id;let defs=ctx.external?.defs??{};if(!ctx.external||ctx.sharedEmitDoneFor!==ctx.external)for(let entry of ctx.seen.entries()){let seen=entry[1];seen.def&&seen.defId&&(seen.def.id===seen.defId&&delete seen.def.id,assignProp(defs,seen.defId,seen.def))}ctx.external&&(ctx.sharedEmitDoneFor=ctx.external),ctx.external||Object.keys(defs).length>0&&(ctx.target==="draft-2020-12"?result.$defs=defs:result.definitions=defs);try{let finalized=JSON.parse(JSON.stringify(result));return Object.defineProperty(finalized,"~standard",{value:{...schema17["~standard"],jsonSchema:{input:createStandardJSONSchemaMethod(schema17,"input",ctx.processors),output:createStandardJSONSchemaMethod(schema17,"output",ctx.processors)}},enumerable:!1,writable:!1}),finalized}catch{throw new Error("Error converting schema to JSON.")}}function isTransforming(_schema,_ctx){let ctx=_ctx??{seen:new Set};if(ctx.seen.has(_schema))return!1;ctx.seen.add(_schema);let def=_schema._zod.def;if(def.type==="transform")return!0;if(def.type==="array")return isTransforming(def.element,ctx);if(def.type==="set")return isTransforming(def.valueType,ctx);if(def.type==="lazy")return isTransforming(def.getter(),ctx);if(def.type==="promise"||def.type==="optional"||def.type==="nonoptional"||def.type==="nullable"||def.type==="readonly"||def.type==="default"||def.type==="prefault"||def.type==="catch")return isTransforming(def.innerType,ctx);if(def.type==="intersection")return isTransforming(def.left,ctx)||isTransforming(def.right,ctx);if(def.type==="record"||def.type==="map")return isTransforming(def.keyType,ctx)||isTransforming(def.valueType,ctx);if(def.type==="pipe")return _schema._zod.traits.has("$ZodCodec")?!0:isTransforming(def.in,ctx)||isTransforming(def.out,ctx);if(def.type==="object"){for(let key2 in def.shape)if(isTransforming(def.shape[key2],ctx))return!0;return!1}if(def.type==="union"){for(let option of def.options)if(isTransforming(option,ctx))return!0;return!1}if(def.type==="tuple"){for(let item of def.items)if(isTransforming(item,ctx))return!0;return!!(def.rest&&isTransforming(def.rest,ctx))}return!1}var createToJSONSchemaMethod=(schema17,processors={})=>params=>{let ctx=initializeContext({...params,processors});return processSchema(schema17,ctx),extractDefs(ctx,schema17),finalize(ctx,schema17)},createStandardJSONSchemaMethod=(schema17,io,processors={})=>params=>{let{libraryOptions,target}=params??{},ctx=initializeContext({...libraryOptions??{},target,io,processors});return processSchema(schema17,ctx),extractDefs(ctx,schema17),finalize(ctx,schema17)};var narrowMin=(agg,key2,value)=>{(agg[key2]===void 0||value>agg[key2])&&(agg[key2]=value)},narrowMax=(agg,key2,value)=>{(agg[key2]===void 0||value<agg[key2])&&(agg[key2]=value)},narrowBoth=(agg,value)=>{narrowMin(agg,"minimum",value),narrowMax(agg,"maximum",value)},addDivisor=(agg,value)=>{agg.multipleOf??(agg.multipleOf=[]),agg.multipleOf.includes(value)||agg.multipleOf.push(value)},addPattern=(agg,pattern)=>{agg.patterns??(agg.patterns=new Set),agg.patterns.add(pattern)},intersectMime=(agg,mime)=>{agg.mime=agg.mime?agg.mime.filter(m=>mime.includes(m)):[...mime]},setFormat=(agg,format)=>{agg.format=format,format.includes("int")&&(agg.isInt=!0)},minContributor=(agg,def)=>narrowMin(agg,"minimum",def.minimum),maxContributor=(agg,def)=>narrowMax(agg,"maximum",def.maximum),formatContributor=ranges2=>(agg,def)=>{setFormat(agg,def.format);let[minimum,maximum]=ranges2[def.format];narrowMin(agg,"minimum",minimum),narrowMax(agg,"maximum",maximum)},contributors={greater_than:(agg,def)=>narrowMin(agg,def.inclusive?"minimum":"exclusiveMinimum",def.value),less_than:(agg,def)=>narrowMax(agg,def.inclusive?"maximum":"exclusiveMaximum",def.value),multiple_of:(agg,def)=>addDivisor(agg,def.value),number_format:formatContributor(NUMBER_FORMAT_RANGES),bigint_format:formatContributor(BIGINT_FORMAT_RANGES),min_length:minContributor,max_length:maxContributor,length_equals:(agg,def)=>narrowBoth(agg,def.length),min_size:minContributor,max_size:maxContributor,size_equals:(agg,def)=>narrowBoth(agg,def.size),string_format:(agg,def)=>{setFormat(agg,def.format),def.pattern&&addPattern(agg,def.pattern),(def.format==="base64"||def.format==="base64url")&&(agg.contentEncoding=def.format),(def.local||def.precision===-1)&&(agg.laxFormat=!0)},mime_type:(agg,def)=>intersectMime(agg,def.mime)};function aggregateChecks(schema17){let agg={},def=schema17._zod.def,list2=schema17._zod.traits.has("$ZodCheck")?[schema17,...def.checks??[]]:def.checks??[];for(let ch of list2)contributors[ch._zod.def.check]?.(agg,ch._zod.def);let bag=schema17._zod.bag;bag.minimum!==void 0&&narrowMin(agg,"minimum",bag.minimum),bag.exclusiveMinimum!==void 0&&narrowMin(agg,"exclusiveMinimum",bag.exclusiveMinimum),bag.maximum!==void 0&&narrowMax(agg,"maximum",bag.maximum),bag.exclusiveMaximum!==void 0&&narrowMax(agg,"exclusiveMaximum",bag.exclusiveMaximum),bag.multipleOf!==void 0&&addDivisor(agg,bag.multipleOf),bag.format!==void 0&&(agg.format??(agg.format=bag.format),bag.format.includes("int")&&(agg.isInt=!0)),bag.mime&&intersectMime(agg,bag.mime);for(let pattern of bag.patterns??[])addPattern(agg,pattern);return agg}var formatMap={guid:"uuid",url:"uri",datetime:"date-time",json_string:"json-string",regex:""},exactPatterns=new Map([[base64Charset,base64],[base64urlCharset,base64url]]),exactPattern=p=>exactPatterns.get(p)??p,stringProcessor=(schema17,ctx,_json,_params)=>{let json=_json;json.type="string";let{minimum,maximum,format,patterns,contentEncoding,laxFormat}=aggregateChecks(schema17);if(typeof minimum=="number"&&(json.minLength=minimum),typeof maximum=="number"&&(json.maxLength=maximum),format&&(json.format=formatMap[format]??format,json.format===""&&delete json.format,(format==="time"||laxFormat)&&delete json.format),contentEncoding&&(json.contentEncoding=contentEncoding),patterns&&patterns.size>0){let patternList=[...patterns].map(exactPattern);patternList.length===1?json.pattern=patternList[0].source:patternList.length>1&&(json.allOf=[...patternList.map(regex=>({...ctx.target==="draft-07"||ctx.target==="draft-04"||ctx.target==="openapi-3.0"?{type:"string"}:{},pattern:regex.source}))])}},numberProcessor=(schema17,ctx,_json,params)=>{let json=_json,{minimum,maximum,multipleOf,exclusiveMaximum,exclusiveMinimum,isInt}=aggregateChecks(schema17);json.type=isInt?"integer":"number";let exMin=typeof exclusiveMinimum=="number"&&exclusiveMinimum>=(minimum??Number.NEGATIVE_INFINITY),exMax=typeof exclusiveMaximum=="number"&&exclusiveMaximum<=(maximum??Number.POSITIVE_INFINITY),legacy=ctx.target==="draft-04"||ctx.target==="openapi-3.0";if(exMin?legacy?(json.minimum=exclusiveMinimum,json.exclusiveMinimum=!0):json.exclusiveMinimum=exclusiveMinimum:typeof minimum=="number"&&(json.minimum=minimum),exMax?legacy?(json.maximum=exclusiveMaximum,json.exclusiveMaximum=!0):json.exclusiveMaximum=exclusiveMaximum:typeof maximum=="number"&&(json.maximum=maximum),multipleOf){let divisors=new Set;for(let divisor of multipleOf)Number.isFinite(divisor)&&divisor!==0?divisors.add(Math.abs(divisor)):handleUnrepresentable(schema17,ctx,json,params,`A multipleOf divisor of ${divisor} cannot be represented in JSON Schema`);let[first,...rest]=divisors;first!==void 0&&(json.multipleOf=first),rest.length&&(json.allOf=[...json.allOf??[],...rest.map(m=>({multipleOf:m}))])}},booleanProcessor=(_schema,_ctx,json,_params)=>{json.type="boolean"};var neverProcessor=(_schema,_ctx,json,_params)=>{json.not={}};var unknownProcessor=(_schema,_ctx,_json,_params)=>{};var enumProcessor=(schema17,_ctx,json,_params)=>{let def=schema17._zod.def,values=getEnumValues(def.entries);if(values.length===0){json.not={};return}values.every(v=>typeof v=="number")&&(json.type="number"),values.every(v=>typeof v=="string")&&(json.type="string"),json.enum=values},literalProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def;if(def.values.length===0){json.not={};return}let vals=[];for(let val of def.values)if(val===void 0){if(handleUnrepresentable(schema17,ctx,json,params,"Literal `undefined` cannot be represented in JSON Schema"))return}else if(typeof val=="bigint"){if(handleUnrepresentable(schema17,ctx,json,params,"BigInt literals cannot be represented in JSON Schema"))return;vals.push(Number(val))}else vals.push(val);if(vals.length!==0)if(vals.length===1){let val=vals[0];json.type=val===null?"null":typeof val,ctx.target==="draft-04"||ctx.target==="openapi-3.0"?json.enum=[val]:json.const=val}else vals.every(v=>typeof v=="number")&&(json.type="number"),vals.every(v=>typeof v=="string")&&(json.type="string"),vals.every(v=>typeof v=="boolean")&&(json.type="boolean"),vals.every(v=>v===null)&&(json.type="null"),json.enum=vals};var customProcessor=(schema17,ctx,json,params)=>{handleUnrepresentable(schema17,ctx,json,params,"Custom types cannot be represented in JSON Schema")};var transformProcessor=(schema17,ctx,json,params)=>{handleUnrepresentable(schema17,ctx,json,params,"Transforms cannot be represented in JSON Schema")};var arrayProcessor=(schema17,ctx,_json,params)=>{let json=_json,def=schema17._zod.def,{minimum,maximum}=aggregateChecks(schema17);typeof minimum=="number"&&(json.minItems=minimum),typeof maximum=="number"&&(json.maxItems=maximum),json.type="array",json.items=processSchema(def.element,ctx,{...params,path:[...params.path,"items"]})};function inputOptin(schema17){let def=schema17._zod.def;return def.type==="pipe"&&def.in._zod.traits.has("$ZodTransform")?inputOptin(def.out):def.type==="catch"?inputOptin(def.innerType):schema17._zod.optin}var objectProcessor=(schema17,ctx,_json,params)=>{let json=_json,def=schema17._zod.def,shape=def.shape;if(Object.getOwnPropertySymbols(shape).length&&handleUnrepresentable(schema17,ctx,json,params,"Symbol keys cannot be represented in JSON Schema"))return;json.type="object",json.properties={};for(let key2 in shape)assignProp(json.properties,key2,processSchema(shape[key2],ctx,{...params,path:[...params.path,"properties",key2]}));let requiredKeys=[];for(let key2 of Object.keys(shape)){let field=def.shape[key2];(ctx.io==="input"?inputOptin(field)===void 0:field._zod.optout===void 0)&&requiredKeys.push(key2)}requiredKeys.length>0&&(json.required=requiredKeys),def.catchall?._zod.def.type==="never"?json.additionalProperties=!1:def.catchall?def.catchall&&(json.additionalProperties=processSchema(def.catchall,ctx,{...params,path:[...params.path,"additionalProperties"]})):ctx.io==="output"&&(json.additionalProperties=!1)},unionProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def,isExclusive=def.inclusive===!1,options3=def.options.map((x,i)=>processSchema(x,ctx,{...params,path:[...params.path,isExclusive?"oneOf":"anyOf",i]}));isExclusive?json.oneOf=options3:json.anyOf=options3},intersectionProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def,a=processSchema(def.left,ctx,{...params,path:[...params.path,"allOf",0]}),b=processSchema(def.right,ctx,{...params,path:[...params.path,"allOf",1]}),isSimpleIntersection=val=>"allOf"in val&&Object.keys(val).length===1,allOf=[...isSimpleIntersection(a)?a.allOf:[a],...isSimpleIntersection(b)?b.allOf:[b]];json.allOf=allOf,ctx.intersections.push(allOf)};function stringifyKeyNames(bySchema,json,visited){if(json.$ref){if(visited.has(json))return json;visited.add(json);let def=bySchema.get(json)?.def;if(!def)return json;let inlined=stringifyKeyNames(bySchema,def,visited);return inlined===def?json:inlined}for(let keyword of["anyOf","oneOf"]){let branches=json[keyword];if(!Array.isArray(branches))continue;let mapped=branches.map(branch=>stringifyKeyNames(bySchema,branch,visited));mapped.some((branch,i)=>branch!==branches[i])&&(json={...json,[keyword]:mapped})}let types=Array.isArray(json.type)?json.type:[json.type],numericType=!types.includes("string")&&types.some(t=>t==="number"||t==="integer"),values=json.enum??(json.const!==void 0?[json.const]:void 0);if(!numericType&&!values?.some(v=>typeof v=="number"))return json;let{minimum,maximum,exclusiveMinimum,exclusiveMaximum,multipleOf,format,id,...rest}=json;return rest.enum?rest.enum=rest.enum.map(v=>typeof v=="number"?String(v):v):typeof rest.const=="number"&&(rest.const=String(rest.const)),numericType&&(rest.type="string",values||(rest.pattern=(types.includes("number")?number:integer).source)),rest}var pendingRecords=new WeakMap;function rewriteKeyNames(ctx){let bySchema=new Map;for(let entry of ctx.seen.values())entry.def&&!bySchema.has(entry.schema)&&bySchema.set(entry.schema,entry);let rewrites=new Map;for(let record2 of pendingRecords.get(ctx)??[]){let seen=ctx.seen.get(record2),names=(seen?.def??seen?.schema)?.propertyNames;if(!names||names===!0||rewrites.has(names))continue;let rewritten=stringifyKeyNames(bySchema,names,new Set);rewritten!==names&&rewrites.set(names,rewritten)}if(rewrites.size)for(let entry of ctx.seen.values())for(let carrier of[entry.schema,entry.def]){let rewritten=carrier&&rewrites.get(carrier.propertyNames);rewritten&&(carrier.propertyNames=rewritten)}}var recordProcessor=(schema17,ctx,_json,params)=>{let json=_json,def=schema17._zod.def;json.type="object";let keyType=def.keyType,patterns=aggregateChecks(keyType).patterns;if(def.mode==="loose"&&patterns&&patterns.size>0){let valueSchema=processSchema(def.valueType,ctx,{...params,path:[...params.path,"patternProperties","*"]});json.patternProperties={};for(let pattern of patterns)assignProp(json.patternProperties,exactPattern(pattern).source,valueSchema)}else{if(ctx.target==="draft-07"||ctx.target==="draft-2020-12"){json.propertyNames=processSchema(def.keyType,ctx,{...params,path:[...params.path,"propertyNames"]});let pending=pendingRecords.get(ctx);pending||(pending=[],pendingRecords.set(ctx,pending),ctx.deferred.push(()=>rewriteKeyNames(ctx))),pending.push(schema17)}json.additionalProperties=processSchema(def.valueType,ctx,{...params,path:[...params.path,"additionalProperties"]})}let keyValues=keyType._zod.values,omittableOnInput=ctx.io==="input"&&inputOptin(def.valueType)!==void 0;if(keyValues&&!def.partial&&!omittableOnInput){let validKeyValues=[...keyValues].filter(v=>typeof v=="string"||typeof v=="number");validKeyValues.length>0&&(json.required=validKeyValues.map(String))}},nullableProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def,inner=processSchema(def.innerType,ctx,params),seen=ctx.seen.get(schema17);ctx.target==="openapi-3.0"?(seen.ref=def.innerType,json.nullable=!0):json.anyOf=[inner,{type:"null"}]},nonoptionalProcessor=(schema17,ctx,_json,params)=>{let def=schema17._zod.def;processSchema(def.innerType,ctx,params);let seen=ctx.seen.get(schema17);seen.ref=def.innerType},UNREPRESENTABLE_DEFAULT=Symbol();function serializeDefaultValue(value,schema17,ctx,json,params){let unrepresentable=!1,serialized=JSON.stringify(value,(_,val)=>typeof val!="bigint"?val:(unrepresentable=!0,null));return unrepresentable?(handleUnrepresentable(schema17,ctx,json,params,"BigInt defaults cannot be represented in JSON Schema"),UNREPRESENTABLE_DEFAULT):JSON.parse(serialized)}var defaultProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def;processSchema(def.innerType,ctx,params);let seen=ctx.seen.get(schema17);seen.ref=def.innerType;let value=serializeDefaultValue(def.defaultValue,schema17,ctx,json,params);value!==UNREPRESENTABLE_DEFAULT&&(json.default=value)},prefaultProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def;processSchema(def.innerType,ctx,params);let seen=ctx.seen.get(schema17);if(seen.ref=def.innerType,ctx.io!=="input")return;let value=serializeDefaultValue(def.defaultValue,schema17,ctx,json,params);value!==UNREPRESENTABLE_DEFAULT&&(json._prefault=value)},catchProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def;processSchema(def.innerType,ctx,params);let seen=ctx.seen.get(schema17);seen.ref=def.innerType;let catchValue;try{catchValue=def.catchValue(void 0)}catch{handleUnrepresentable(schema17,ctx,json,params,"Dynamic catch values are not supported in JSON Schema");return}json.default=catchValue},pipeProcessor=(schema17,ctx,_json,params)=>{let def=schema17._zod.def,inIsTransform=def.in._zod.traits.has("$ZodTransform"),innerType=ctx.io==="input"?inIsTransform?def.out:def.in:def.out;processSchema(innerType,ctx,params);let seen=ctx.seen.get(schema17);seen.ref=innerType},readonlyProcessor=(schema17,ctx,json,params)=>{let def=schema17._zod.def;processSchema(def.innerType,ctx,params);let seen=ctx.seen.get(schema17);seen.ref=def.innerType,json.readOnly=!0};var optionalProcessor=(schema17,ctx,_json,params)=>{let def=schema17._zod.def;processSchema(def.innerType,ctx,params);let seen=ctx.seen.get(schema17);seen.ref=def.innerType};var _installedErrorProtos=new WeakSet([Object.prototype,Error.prototype]);function _lazyMethod(proto,key2,make){Object.defineProperty(proto,key2,{configurable:!0,enumerable:!1,get(){let value=make(this);return Object.defineProperty(this,key2,{value,configurable:!0,writable:!0}),value},set(value){Object.defineProperty(this,key2,{value,configurable:!0,writable:!0})}})}var initializer2=(inst,issues)=>{$ZodError.init(inst,issues),inst.name="ZodError";let proto=Object.getPrototypeOf(inst);_installedErrorProtos.has(proto)||(_installedErrorProtos.add(proto),_lazyMethod(proto,"format",self=>mapper=>formatError(self,mapper)),_lazyMethod(proto,"flatten",self=>mapper=>flattenError(self,mapper)),_lazyMethod(proto,"addIssue",self=>issue2=>{self.issues.push(issue2),self.message=JSON.stringify(self.issues,jsonStringifyReplacer,2)}),_lazyMethod(proto,"addIssues",self=>issues2=>{self.issues.push(...issues2),self.message=JSON.stringify(self.issues,jsonStringifyReplacer,2)}),Object.defineProperty(proto,"isEmpty",{configurable:!0,enumerable:!1,get(){return this.issues.length===0}}))};var ZodRealError=$constructor("ZodError",initializer2,void 0,{Parent:Error});var parse=_parse(ZodRealError),parseAsync=_parseAsync(ZodRealError),safeParse=_safeParse(ZodRealError),safeParseAsync=_safeParseAsync(ZodRealError),encode=_encode(ZodRealError),decode=_decode(ZodRealError),encodeAsync=_encodeAsync(ZodRealError),decodeAsync=_decodeAsync(ZodRealError),safeEncode=_safeEncode(ZodRealError),safeDecode=_safeDecode(ZodRealError),safeEncodeAsync=_safeEncodeAsync(ZodRealError),safeDecodeAsync=_safeDecodeAsync(ZodRealError);function _ensureDefaultLocale(){globalConfig.localeError||config(en_default())}function _ensureDefaultMemoizer(){globalConfig.memoizer||config({memoizer:memoizer()})}var ZodType=$constructor("ZodType",(inst,def)=>(_ensureDefaultLocale(),$ZodType.init(inst,def),inst.def=def,inst.type=def.type,inst),{check(...chks){let def=this.def;return this.clone(util_exports.mergeDefs(def,{checks:[...def.checks??[],...chks.map(ch=>typeof ch=="function"?{_zod:{check:ch,def:{check:"custom"},onattach:[]}}:ch)]}),{parent:!0})},with(...chks){return this.check(...chks)},clone(def,params){return clone(this,def,params)},brand(){return this},register(reg,meta2){return reg.add(this,meta2),this},refine(check,params){return this.check(refine(check,params))},superRefine(refinement,params){return this.check(superRefine(refinement,params))},overwrite(fn){return this.check(_overwrite(fn))},optional(){return optional(this)},exactOptional(){return exactOptional(this)},nullable(){return nullable(this)},nullish(){return optional(nullable(this))},nonoptional(params){return nonoptional(this,params)},array(){return array(this)},or(arg){return union([this,arg])},and(arg){return intersection(this,arg)},transform(tx){return pipe(this,transform(tx))},default(d){return _default(this,d)},prefault(d){return prefault(this,d)},catch(params){return _catch(this,params)},pipe(target){return pipe(this,target)},readonly(){return readonly(this)},describe(description){let cl=this.clone();return globalRegistry.add(cl,{description}),cl},meta(...args){if(args.length===0)return globalRegistry.get(this);let cl=this.clone();return globalRegistry.add(cl,args[0]),cl},isOptional(){return this.safeParse(void 0).success},isNullable(){return this.safeParse(null).success},apply(fn,...args){return args.length===0?fn(this):fn(this,...args)},get"~standard"(){return util_exports.hide(this,"~standard",{...standardProps(this),jsonSchema:{input:createStandardJSONSchemaMethod(this,"input"),output:createStandardJSONSchemaMethod(this,"output")}})},set"~standard"(value){util_exports.own(this,"~standard",value)},parse:function _parse2(data,params){return parse(this,data,params,{callee:_parse2})},parseAsync:async function _parseAsync2(data,params){return await parseAsync(this,data,params,{callee:_parseAsync2})},safeParse(data,params){return safeParse(this,data,params)},async safeParseAsync(data,params){return safeParseAsync(this,data,params)},get spa(){return this?.safeParseAsync},set spa(value){util_exports.own(this,"spa",value)},validate(data,params){return validate(this,data,params)},validateAsync(data,params){return validateAsync(this,data,params)},encode:function _encode2(data,params){return encode(this,data,params,{callee:_encode2})},decode:function _decode2(data,params){return decode(this,data,params,{callee:_decode2})},encodeAsync:async function _encodeAsync2(data,params){return await encodeAsync(this,data,params,{callee:_encodeAsync2})},decodeAsync:async function _decodeAsync2(data,params){return await decodeAsync(this,data,params,{callee:_decodeAsync2})},safeEncode(data,params){return safeEncode(this,data,params)},safeDecode(data,params){return safeDecode(this,data,params)},async safeEncodeAsync(data,params){return safeEncodeAsync(this,data,params)},async safeDecodeAsync(data,params){return safeDecodeAsync(this,data,params)},toJSONSchema(params){return createToJSONSchemaMethod(this,{})(params)},get description(){return globalRegistry.get(this)?.description},get _def(){return this._zod.def}}),_ZodString=$constructor("_ZodString",(inst,def)=>{$ZodString.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>stringProcessor(inst,ctx,json,params)},util_exports.derived({format:inst=>aggregateChecks(inst).format??null,minLength:inst=>aggregateChecks(inst).minimum??null,maxLength:inst=>aggregateChecks(inst).maximum??null},{regex(...args){return this.check(_regex(...args))},includes(...args){return this.check(_includes(...args))},startsWith(...args){return this.check(_startsWith(...args))},endsWith(...args){return this.check(_endsWith(...args))},min(...args){return this.check(_minLength(...args))},max(...args){return this.check(_maxLength(...args))},length(...args){return this.check(_length(...args))},nonempty(...args){return this.check(_minLength(1,...args))},lowercase(params){return this.check(_lowercase(params))},uppercase(params){return this.check(_uppercase(params))},trim(){return this.check(_trim())},normalize(...args){return this.check(_normalize(...args))},toLowerCase(){return this.check(_toLowerCase())},toUpperCase(){return this.check(_toUpperCase())},slugify(){return this.check(_slugify())}})),ZodString=$constructor("ZodString",(inst,def)=>{$ZodString.init(inst,def),_ZodString.init(inst,def)},{email(params){return this.check(_email(ZodEmail,params))},url(params){return this.check(_url(ZodURL,params))},jwt(params){return this.check(_jwt(ZodJWT,params))},emoji(params){return this.check(_emoji2(ZodEmoji,params))},guid(params){return this.check(_guid(ZodGUID,params))},uuid(params){return this.check(_uuid(ZodUUID,params))},uuidv4(params){return this.check(_uuidv4(ZodUUID,params))},uuidv6(params){return this.check(_uuidv6(ZodUUID,params))},uuidv7(params){return this.check(_uuidv7(ZodUUID,params))},nanoid(params){return this.check(_nanoid(ZodNanoID,params))},cuid(params){return this.check(_cuid(ZodCUID,params))},cuid2(params){return this.check(_cuid2(ZodCUID2,params))},ulid(params){return this.check(_ulid(ZodULID,params))},base64(params){return this.check(_base64(ZodBase64,params))},base64url(params){return this.check(_base64url(ZodBase64URL,params))},xid(params){return this.check(_xid(ZodXID,params))},ksuid(params){return this.check(_ksuid(ZodKSUID,params))},ipv4(params){return this.check(_ipv4(ZodIPv4,params))},ipv6(params){return this.check(_ipv6(ZodIPv6,params))},cidrv4(params){return this.check(_cidrv4(ZodCIDRv4,params))},cidrv6(params){return this.check(_cidrv6(ZodCIDRv6,params))},e164(params){return this.check(_e164(ZodE164,params))},datetime(params){return this.check(_isoDateTime(ZodISODateTime,params))},date(params){return this.check(_isoDate(ZodISODate,params))},time(params){return this.check(_isoTime(ZodISOTime,params))},duration(params){return this.check(_isoDuration(ZodISODuration,params))}});function string2(params){return _string(ZodString,params)}var ZodStringFormat=$constructor("ZodStringFormat",(inst,def)=>{$ZodStringFormat.init(inst,def),_ZodString.init(inst,def)}),ZodISODateTime=$constructor("ZodISODateTime",(inst,def)=>{$ZodISODateTime.init(inst,def),ZodStringFormat.init(inst,def)}),ZodISODate=$constructor("ZodISODate",(inst,def)=>{$ZodISODate.init(inst,def),ZodStringFormat.init(inst,def)}),ZodISOTime=$constructor("ZodISOTime",(inst,def)=>{$ZodISOTime.init(inst,def),ZodStringFormat.init(inst,def)}),ZodISODuration=$constructor("ZodISODuration",(inst,def)=>{$ZodISODuration.init(inst,def),ZodStringFormat.init(inst,def)}),ZodEmail=$constructor("ZodEmail",(inst,def)=>{$ZodEmail.init(inst,def),ZodStringFormat.init(inst,def)});var ZodGUID=$constructor("ZodGUID",(inst,def)=>{$ZodGUID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodUUID=$constructor("ZodUUID",(inst,def)=>{$ZodUUID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodURL=$constructor("ZodURL",(inst,def)=>{$ZodURL.init(inst,def),ZodStringFormat.init(inst,def)});var ZodEmoji=$constructor("ZodEmoji",(inst,def)=>{$ZodEmoji.init(inst,def),ZodStringFormat.init(inst,def)});var ZodNanoID=$constructor("ZodNanoID",(inst,def)=>{$ZodNanoID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodCUID=$constructor("ZodCUID",(inst,def)=>{$ZodCUID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodCUID2=$constructor("ZodCUID2",(inst,def)=>{$ZodCUID2.init(inst,def),ZodStringFormat.init(inst,def)});var ZodULID=$constructor("ZodULID",(inst,def)=>{$ZodULID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodXID=$constructor("ZodXID",(inst,def)=>{$ZodXID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodKSUID=$constructor("ZodKSUID",(inst,def)=>{$ZodKSUID.init(inst,def),ZodStringFormat.init(inst,def)});var ZodIPv4=$constructor("ZodIPv4",(inst,def)=>{$ZodIPv4.init(inst,def),ZodStringFormat.init(inst,def)});var ZodIPv6=$constructor("ZodIPv6",(inst,def)=>{$ZodIPv6.init(inst,def),ZodStringFormat.init(inst,def)});function ipv62(params){return _ipv6(ZodIPv6,params)}var ZodCIDRv4=$constructor("ZodCIDRv4",(inst,def)=>{$ZodCIDRv4.init(inst,def),ZodStringFormat.init(inst,def)});var ZodCIDRv6=$constructor("ZodCIDRv6",(inst,def)=>{$ZodCIDRv6.init(inst,def),ZodStringFormat.init(inst,def)});var ZodBase64=$constructor("ZodBase64",(inst,def)=>{$ZodBase64.init(inst,def),ZodStringFormat.init(inst,def)});var ZodBase64URL=$constructor("ZodBase64URL",(inst,def)=>{$ZodBase64URL.init(inst,def),ZodStringFormat.init(inst,def)});var ZodE164=$constructor("ZodE164",(inst,def)=>{$ZodE164.init(inst,def),ZodStringFormat.init(inst,def)});var ZodJWT=$constructor("ZodJWT",(inst,def)=>{$ZodJWT.init(inst,def),ZodStringFormat.init(inst,def)});var ZodNumber=$constructor("ZodNumber",(inst,def)=>{$ZodNumber.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>numberProcessor(inst,ctx,json,params),inst.isFinite=!0},util_exports.derived({minValue:inst=>{let{minimum,exclusiveMinimum}=aggregateChecks(inst);return Math.max(minimum??Number.NEGATIVE_INFINITY,exclusiveMinimum??Number.NEGATIVE_INFINITY)},maxValue:inst=>{let{maximum,exclusiveMaximum}=aggregateChecks(inst);return Math.min(maximum??Number.POSITIVE_INFINITY,exclusiveMaximum??Number.POSITIVE_INFINITY)},isInt:inst=>{let{isInt,multipleOf}=aggregateChecks(inst);return!!isInt||!!multipleOf?.some(Number.isSafeInteger)},format:inst=>aggregateChecks(inst).format??null},{gt(value,params){return this.check(_gt(value,params))},gte(value,params){return this.check(_gte(value,params))},min(value,params){return this.check(_gte(value,params))},lt(value,params){return this.check(_lt(value,params))},lte(value,params){return this.check(_lte(value,params))},max(value,params){return this.check(_lte(value,params))},int(params){return this.check(int(params))},safe(params){return this.check(int(params))},positive(params){return this.check(_gt(0,params))},nonnegative(params){return this.check(_gte(0,params))},negative(params){return this.check(_lt(0,params))},nonpositive(params){return this.check(_lte(0,params))},multipleOf(value,params){return this.check(_multipleOf(value,params))},step(value,params){return this.check(_multipleOf(value,params))},finite(){return this}}));function number2(params){return _number(ZodNumber,params)}var ZodNumberFormat=$constructor("ZodNumberFormat",(inst,def)=>{$ZodNumberFormat.init(inst,def),ZodNumber.init(inst,def)});function int(params){return _int(ZodNumberFormat,params)}var ZodBoolean=$constructor("ZodBoolean",(inst,def)=>{$ZodBoolean.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>booleanProcessor(inst,ctx,json,params)});function boolean2(params){return _boolean(ZodBoolean,params)}var ZodUnknown=$constructor("ZodUnknown",(inst,def)=>{$ZodUnknown.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>unknownProcessor(inst,ctx,json,params)});function unknown(){return _unknown(ZodUnknown)}var ZodNever=$constructor("ZodNever",(inst,def)=>{$ZodNever.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>neverProcessor(inst,ctx,json,params)});function never(params){return _never(ZodNever,params)}var ZodArray=$constructor("ZodArray",(inst,def)=>{_ensureDefaultMemoizer(),$ZodArray.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>arrayProcessor(inst,ctx,json,params),inst.element=def.element},{min(n,params){return this.check(_minLength(n,params))},nonempty(params){return this.check(_minLength(1,params))},max(n,params){return this.check(_maxLength(n,params))},length(n,params){return this.check(_length(n,params))},unwrap(){return this.element}});function array(element,params){return _array(ZodArray,element,params)}var ZodObject=$constructor("ZodObject",(inst,def)=>{_ensureDefaultMemoizer(),$ZodObjectJIT.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>objectProcessor(inst,ctx,json,params),util_exports.installLazyProp(inst,"shape",self=>self._zod.def.shape,!1)},{keyof(){return _enum(Object.keys(this._zod.def.shape))},catchall(catchall){return this.clone(util_exports.mergeDefs(this._zod.def,{catchall}))},passthrough(){return this.clone(util_exports.mergeDefs(this._zod.def,{catchall:unknown()}))},loose(){return this.clone(util_exports.mergeDefs(this._zod.def,{catchall:unknown()}))},strict(){return this.clone(util_exports.mergeDefs(this._zod.def,{catchall:never()}))},strip(){return this.clone(util_exports.mergeDefs(this._zod.def,{catchall:void 0}))},extend(incoming){return util_exports.extend(this,incoming)},safeExtend(incoming){return util_exports.safeExtend(this,incoming)},merge(other){return util_exports.merge(this,other)},pick(mask){return util_exports.pick(this,mask)},omit(mask){return util_exports.omit(this,mask)},partial(...args){return util_exports.partial(ZodOptional,this,args[0])},exactPartial(...args){return util_exports.partial(ZodExactOptional,this,args[0],"exactPartial")},required(...args){return util_exports.required(ZodNonOptional,this,args[0])}});function object(shape,params){let def={type:"object",shape:shape??{},...util_exports.normalizeParams(params)};return new ZodObject(def)}function strictObject(shape,params){return new ZodObject({type:"object",shape,catchall:never(),...util_exports.normalizeParams(params)})}var ZodUnion=$constructor("ZodUnion",(inst,def)=>{$ZodUnion.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>unionProcessor(inst,ctx,json,params),inst.options=def.options});function union(options3,params){return new ZodUnion({type:"union",options:options3,...util_exports.normalizeParams(params)})}var ZodDiscriminatedUnion=$constructor("ZodDiscriminatedUnion",(inst,def)=>{ZodUnion.init(inst,def),$ZodDiscriminatedUnion.init(inst,def)});function discriminatedUnion(discriminator,options3,params){return new ZodDiscriminatedUnion({type:"union",options:options3,discriminator,...util_exports.normalizeParams(params)})}var ZodIntersection=$constructor("ZodIntersection",(inst,def)=>{$ZodIntersection.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>intersectionProcessor(inst,ctx,json,params)});function intersection(left,right){return new ZodIntersection({type:"intersection",left,right})}var ZodRecord=$constructor("ZodRecord",(inst,def)=>{_ensureDefaultMemoizer(),$ZodRecord.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>recordProcessor(inst,ctx,json,params),inst.keyType=def.keyType,inst.valueType=def.valueType});function record(keyType,valueType,params){return!valueType||!valueType._zod?new ZodRecord({type:"record",keyType:string2(),valueType:keyType,...util_exports.normalizeParams(valueType)}):new ZodRecord({type:"record",keyType,valueType,...util_exports.normalizeParams(params)})}var ZodEnum=$constructor("ZodEnum",(inst,def)=>{$ZodEnum.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>enumProcessor(inst,ctx,json,params),inst.enum=def.entries,inst.options=[...inst._zod.values];let keys2=new Set(Object.keys(def.entries));inst.extract=(values,params)=>{let newEntries={};for(let value of values)if(keys2.has(value))newEntries[value]=def.entries[value];else throw new Error(`Key ${value} not found in enum`);return new ZodEnum({...def,checks:[],...util_exports.normalizeParams(params),entries:newEntries})},inst.exclude=(values,params)=>{let newEntries={...def.entries};for(let value of values)if(keys2.has(value))delete newEntries[value];else throw new Error(`Key ${value} not found in enum`);return new ZodEnum({...def,checks:[],...util_exports.normalizeParams(params),entries:newEntries})}});function _enum(values,params){let entries=Array.isArray(values)?Object.fromEntries(values.map(v=>[v,v])):values;return new ZodEnum({type:"enum",entries,...util_exports.normalizeParams(params)})}var ZodLiteral=$constructor("ZodLiteral",(inst,def)=>{$ZodLiteral.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>literalProcessor(inst,ctx,json,params),inst.values=new Set(def.values),Object.defineProperty(inst,"value",{get(){if(def.values.length>1)throw new Error("This schema contains multiple valid literal values. Use `.values` instead.");return def.values[0]}})});function literal(value,params){return new ZodLiteral({type:"literal",values:Array.isArray(value)?value:[value],...util_exports.normalizeParams(params)})}var ZodTransform=$constructor("ZodTransform",(inst,def)=>{_ensureDefaultMemoizer(),$ZodTransform.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>transformProcessor(inst,ctx,json,params),inst._zod.parse=(payload,_ctx)=>{if(_ctx.direction==="backward")throw new $ZodEncodeError(inst.constructor.name);payload.addIssue=issue2=>{if(typeof issue2=="string")payload.issues.push(util_exports.issue(issue2,payload.value,def));else{let _issue=issue2;_issue.fatal&&(_issue.continue=!1),_issue.code??(_issue.code="custom"),"input"in _issue||(_issue.input=payload.value),_issue.inst??(_issue.inst=inst),payload.issues.push(util_exports.issue(_issue))}};let output=def.transform(payload.value,payload);return output instanceof Promise?output.then(output2=>(payload.value=output2,payload)):(payload.value=output,payload)}});function transform(fn){return new ZodTransform({type:"transform",transform:fn})}var ZodOptional=$constructor("ZodOptional",(inst,def)=>{$ZodOptional.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>optionalProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType});function optional(innerType){return new ZodOptional({type:"optional",innerType})}var ZodExactOptional=$constructor("ZodExactOptional",(inst,def)=>{$ZodExactOptional.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>optionalProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType});function exactOptional(innerType){return new ZodExactOptional({type:"optional",innerType})}var ZodNullable=$constructor("ZodNullable",(inst,def)=>{$ZodNullable.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>nullableProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType});function nullable(innerType){return new ZodNullable({type:"nullable",innerType})}var ZodDefault=$constructor("ZodDefault",(inst,def)=>{$ZodDefault.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>defaultProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType,inst.removeDefault=inst.unwrap});function _default(innerType,defaultValue){return new ZodDefault({type:"default",innerType,get defaultValue(){return typeof defaultValue=="function"?defaultValue():util_exports.shallowClone(defaultValue)}})}var ZodPrefault=$constructor("ZodPrefault",(inst,def)=>{$ZodPrefault.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>prefaultProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType});function prefault(innerType,defaultValue){return new ZodPrefault({type:"prefault",innerType,get defaultValue(){return typeof defaultValue=="function"?defaultValue():util_exports.shallowClone(defaultValue)}})}var ZodNonOptional=$constructor("ZodNonOptional",(inst,def)=>{$ZodNonOptional.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>nonoptionalProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType});function nonoptional(innerType,params){return new ZodNonOptional({type:"nonoptional",innerType,...util_exports.normalizeParams(params)})}var ZodCatch=$constructor("ZodCatch",(inst,def)=>{$ZodCatch.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>catchProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType,inst.removeCatch=inst.unwrap});function _catch(innerType,catchValue){return new ZodCatch({type:"catch",innerType,catchValue:typeof catchValue=="function"?catchValue:util_exports.constantCatch(catchValue)})}var ZodPipe=$constructor("ZodPipe",(inst,def)=>{$ZodPipe.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>pipeProcessor(inst,ctx,json,params),inst.in=def.in,inst.out=def.out});function pipe(in_,out){return new ZodPipe({type:"pipe",in:in_,out})}var ZodReadonly=$constructor("ZodReadonly",(inst,def)=>{$ZodReadonly.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>readonlyProcessor(inst,ctx,json,params),inst.unwrap=()=>inst._zod.def.innerType});function readonly(innerType){return new ZodReadonly({type:"readonly",innerType})}var ZodCustom=$constructor("ZodCustom",(inst,def)=>{$ZodCustom.init(inst,def),ZodType.init(inst,def),inst._zod.processJSONSchema=(ctx,json,params)=>customProcessor(inst,ctx,json,params)});function refine(fn,_params={}){return _refine(ZodCustom,fn,_params)}function superRefine(fn,params){return _superRefine(fn,params)}var unprintable=/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\p{Default_Ignorable_Code_Point}]/gu;function quote(value){return typeof value=="string"?`"${escaped(clip(value))}"`:Array.isArray(value)?"a list":typeof value=="object"&&value!==null?"a mapping":clip(String(value))}function either(words2){let[last2,...others]=words2.toReversed();return others.length===0?last2??"":`${others.toReversed().join(", ")} or ${last2}`}function clip(text3){return text3.length<=60?text3:`${text3.slice(0,60).replace(/[\uD800-\uDBFF]$/,"")}\u2026`}function escaped(text3){return text3.replace(/["\\]/g,"\\$&").replace(unprintable,character=>`\\u{${(character.codePointAt(0)??0).toString(16)}}`)}var octet="(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])",addressPattern=`^${octet}(\\.${octet}){3}$`,cidrPattern=`^${octet}(\\.${octet}){3}/(3[0-2]|[12]?[0-9])$`,whole=new RegExp(cidrPattern);function parseCidr(text3){if(!whole.test(text3))return;let[address="",prefixText=""]=text3.split("/"),prefix=Number(prefixText);return{first:address.split(".").reduce((sum,part2)=>sum*256+Number(part2),0),size:2**(32-prefix),prefix}}function cidrProblem(text3){let cidr2=parseCidr(text3);if(cidr2===void 0)return notACidr(text3);let hostBits=cidr2.first%cidr2.size;if(hostBits===0)return;let network2=dotted(cidr2.first-hostBits);return{code:"Q034",message:`${quote(text3)} names an address inside a range, not the range itself`,remedy:`Write ${network2}/${cidr2.prefix} for the range, or ${dotted(cidr2.first)}/32 for the single address`}}function addressProblem(text3){return new RegExp(addressPattern).test(text3)?void 0:{code:"Q019",message:`${quote(text3)} is not an IPv4 address`,remedy:"Write one address without a prefix length, such as 203.0.113.7"}}function overlap(a,b){return a.first<b.first+b.size&&b.first<a.first+a.size}function notACidr(text3){let[address=""]=text3.split("/");return ipv62().safeParse(address).success?{code:"Q035",message:`${quote(text3)} is an IPv6 range, and IPv6 is not supported yet`,remedy:"Write an IPv4 range, such as 10.244.0.0/16"}:{code:"Q033",message:`${quote(text3)} is not an IPv4 range`,remedy:whole.test(`${text3}/32`)?`Write ${text3}/32 for the single address`:"Write address/prefix, such as 10.244.0.0/16"}}function dotted(address){return[24,16,8,0].map(shift=>Math.floor(address/2**shift)%256).join(".")}var label="lower-case letters, digits and hyphens, a letter first and no hyphen last",clusterName={code:"Q020",pattern:/^[a-z]([a-z0-9-]*[a-z0-9])?$/,maxLength:20,what:"a cluster name of at most 20 characters",remedy:`Write at most 20 characters: ${label}, such as prod`},replicaName={code:"Q021",pattern:/^[a-z]([a-z0-9-]*[a-z0-9])?$/,maxLength:50,what:"a replica name of at most 50 characters",remedy:`Write at most 50 characters: ${label}, such as prod-b`},poolName={code:"Q099",pattern:/^[a-z][a-z0-9]*$/,maxLength:20,what:"a pool name: at most 20 letters and digits, without hyphens",remedy:"Write at most 20 lower-case letters and digits, a letter first and no hyphen, such as general"},accountId={code:"Q122",pattern:/^[a-z][a-z0-9-]{4,}[a-z0-9]$/,maxLength:30,what:"the ID of a service account",remedy:"Write what comes before the @ in the address of a service account of this project, such as batch-nodes"},projectId={code:"Q022",pattern:/^[a-z][a-z0-9-]{4,}[a-z0-9]$/,maxLength:30,what:"a project ID",remedy:`Write the project's ID, not its number or display name: 6 to 30 characters, ${label}`},regionName={code:"Q023",pattern:/^[a-z]+-[a-z]+[0-9]+$/,maxLength:40,what:"a region",remedy:"Write a Google Cloud region, such as europe-west1"},zoneName={code:"Q024",pattern:/^[a-z]+-[a-z]+[0-9]+-[a-z]$/,maxLength:42,what:"a zone",remedy:"Write the region, a hyphen and one letter, such as europe-west1-b"},networkName={code:"Q025",pattern:/^[a-z]([a-z0-9-]*[a-z0-9])?$/,maxLength:63,what:"a network or subnetwork name",remedy:`Write the short name, without a path: at most 63 characters, ${label}`},machineTypeName={code:"Q026",pattern:/^[a-z][a-z0-9]*(-[a-z0-9]+)+$/,maxLength:63,what:"a machine type",remedy:"Write a machine type's short name, such as e2-standard-4 or n2-custom-4-8192"},bucketName={code:"Q027",pattern:/^(?!goog)(?![0-9]+(\.[0-9]+){3}$)(?=.{3,})[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?)*$/,maxLength:222,what:"a bucket name",remedy:"Write the bucket's name without gs://: 3 to 63 lower-case letters, digits, hyphens and underscores"},statePath={code:"Q029",pattern:/^[A-Za-z0-9._/-]+$/,maxLength:255,what:"a path for local state",remedy:"Write a directory of letters, digits, dots, hyphens, underscores and slashes, such as .quorate"};function nameProblem(format,name7){if(!(name7.length<=format.maxLength&&format.pattern.test(name7)))return{code:format.code,message:`${quote(name7)} is not ${format.what}`,remedy:format.remedy}}function accountEmail(id,project){return`${id}@${project}.iam.gserviceaccount.com`}function text(problem,meta2){return string2().superRefine(custom(problem)).meta(meta2)}function named(format,meta2){let{pattern,maxLength}=format;return text(value=>nameProblem(format,value),{pattern:pattern.source,maxLength,...meta2})}function whole2(problem,meta2){return int().superRefine(custom(problem)).meta(meta2)}function cidr(meta2){return text(cidrProblem,{pattern:cidrPattern,...meta2})}function ipAddress(meta2){return text(addressProblem,{pattern:addressPattern,...meta2})}function machineType(description){return named(machineTypeName,{title:"Machine type",description,examples:["e2-standard-4"]})}function custom(problem){return(value,context)=>{let found2=problem(value);found2!==void 0&&context.addIssue({code:"custom",message:found2.message,params:{...found2}})}}var fragile=/[$%#&](?=\{)|[^ -~]/g;function chartsText(charts2){return asciiJson(Object.fromEntries(charts2.map(({name:name7,...chart2})=>[name7,chart2])))}function asciiJson(value){return JSON.stringify(value).replace(fragile,sign=>`\\u${sign.charCodeAt(0).toString(16).padStart(4,"0")}`)}var credential=/-----BEGIN [A-Z ]{0,20}PRIVATE KEY|LS0tLS1CRUdJTiB(QUklWQVRF|SU0EgUFJJVkFURS|FQyBQUklWQVRF)|\b(ya29\.|gh[pousr]_|github_pat_|xox[bp]-)[\w-]{20}/,secretAddress=/:\/\/[^\s/:@]{0,64}:[^\s/@${]{1,128}@|hooks\.slack\.com\/(services|workflows|triggers)\/\w|discord(app)?\.com\/api\/webhooks\/\d|\.webhook\.office\.com\/\w|api\.telegram\.org\/bot\d|https:\/\/[0-9a-f]{32}@/,likelyCredential=/\b(AKIA[A-Z0-9]{16}|AIza[\w-]{35}|glpat-[\w-]{20}|sk_live_\w{20}|SG\.[\w-]{22}\.|eyJ[\w-]{10,200}\.eyJ)/,secretName=/(passw(or)?d|passphrase|(^|[-_.])(pass|pwd)|token|(api|private|secret[-_]?access|encryption|signing|license|master|routing|account)[-_]?key|secret[-_]key(_base)?|(client|cookie|session|jwt|shared|hmac|signing|app|api)[-_]?secret)$/i,harmless=/^($|true$|false$|null$|\$[({_A-Z]|%[({]|\{\{|\/)/,setting=/(?<![\w.-])([\w.-]{1,64})["']?[ \t]{0,16}(?:=|: |:(?=["']))[ \t]{0,16}["']?(?=([^\s"',;&]{0,8}))/g;function isSecretName(name7){return secretName.test(name7.slice(-64))&&!/^existing/i.test(name7)}function looksSecret(name7,value){let holdsSecret=(key2="",text3="")=>isSecretName(key2)&&!harmless.test(text3);return secretAddress.test(value)||likelyCredential.test(value)||holdsSecret(name7,value)?!0:[...value.matchAll(setting)].some(([,key2,text3])=>holdsSecret(key2,text3))}var remedy="Put it into a Secret, and give the chart the Secret's name. Rotate it if it was committed",readers="plans, Terraform's state and the metadata of replicas would show it";function secretsIn(value,path,name7=""){if(Array.isArray(value))return value.flatMap((each,index)=>secretsIn(each,[...path,index]));if(typeof value=="object"&&value!==null){let beside="name"in value&&typeof value.name=="string"?value.name:"";return Object.entries(value).flatMap(([key2,each])=>secretsIn(each,[...path,key2],key2==="value"?beside:key2))}return typeof value!="string"&&typeof value!="number"?[]:credential.test(String(value))?[{path,problem:{code:"Q114",message:`This value has a private key or a token: ${readers}`,remedy}}]:looksSecret(name7,String(value))?[{path,problem:{code:"Q115",message:`This value looks like a secret: ${readers}`,remedy}}]:[]}var mostCharts=16,mostKiB=96;function formed(pattern,code,what,remedy3,meta2){let fits=value=>value.length<=255&&pattern.test(value),problem={code,message:`This is not ${what}`,remedy:remedy3};return text(value=>fits(value)?void 0:problem,{pattern:pattern.source,maxLength:255,...meta2})}function label2(longest,what,meta2){let remedy3=`Write at most ${longest} lower-case letters, digits and hyphens, with a letter first and no hyphen last`;return formed(new RegExp(`^[a-z]([a-z0-9-]{0,${longest-2}}[a-z0-9])?$`),"Q110",what,remedy3,meta2)}var chart=strictObject({name:label2(53,"a valid Helm release name",{title:"Release name",description:"Helm release name. Changing it removes the release and installs a new one.",examples:["cert-manager"]}),chart:formed(/^(oci|https):\/\/[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(\/\w[\w.-]*)*\/\w[\w-]*(\.(?!tgz$)[a-z][\w-]*)*$/,"Q111","a valid chart URL","Write oci://HOST/PATH/NAME, or the repository's https:// address and /NAME; without a user, a version or .tgz",{title:"Chart",description:"Address of an OCI or HTTPS repository that needs no login, a slash, and the chart's name.",examples:["oci://quay.io/cilium/charts/cilium","https://charts.jetstack.io/cert-manager"]}),version:formed(/^v?[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?$/,"Q112","an exact chart version","Write all three numbers, such as 1.20.1, and no range",{title:"Version",description:"Exact version of the chart.",examples:["1.20.1"]}),digest:formed(/^sha256:[0-9a-f]{64}$/,"Q112","a digest","Download the chart with `helm pull`; write sha256: followed by the archive's `sha256sum`",{title:"Digest",description:"`sha256:` and the checksum of the chart's archive (.tgz). No other archive is installed."}),namespace:label2(63,"a valid namespace name",{title:"Namespace",description:"Created if it is missing. Changing it removes the release and installs a new one.",examples:["cert-manager"]}),values:record(string2(),unknown().meta({title:"Value",description:"Any value that the chart accepts."})).default({}).meta({title:"Values",description:"Helm values. They are not secret: plans and instance metadata show them.",examples:[{replicaCount:2}]})}).meta({title:"Helm chart",description:"One release of a chart."}),schema=array(chart).default([]).meta({title:"Charts",description:"Helm charts that Quorate installs, upgrades and removes, as cluster-admin.",maxItems:mostCharts}),namesDiffer=all2=>all2.flatMap((each,index)=>{if(each?.name===void 0||all2.findIndex(other=>other?.name===each.name)===index)return[];let message=`Another chart has the name ${quote(each.name)}`;return[{path:[index,"name"],problem:{code:"Q110",message,remedy:"Give each chart its own name"}}]}),fitMetadata=all2=>{if(all2.length>mostCharts){let message2=`There are ${all2.length} charts, and Quorate manages at most ${mostCharts}`;return[{path:[],problem:{code:"Q113",message:message2,remedy:"Install the others with Helm, Flux or Argo CD"}}]}let size=Math.ceil(chartsText(all2.filter(each=>each!==void 0)).length/1024);if(size<=mostKiB)return[];let message=`The charts take ${size} KiB of instance metadata; the limit is ${mostKiB} KiB`;return[{path:[],problem:{code:"Q113",message,remedy:"Write only the values that differ from the chart's defaults"}}]},haveNoSecrets=all2=>all2.slice(0,mostCharts).flatMap((each,index)=>secretsIn(each?.values,[index,"values"])),charts={schema,rules:[namesDiffer,fitMetadata,haveNoSecrets]};function isNetworkChart(entry){return/\/(cilium|tigera-operator)$/.test(entry?.chart??"")}var schema2=strictObject({network:_enum(["none","flannel"]).default("none").meta({title:"Pod network",description:"Pod network (CNI). flannel: Quorate installs it and keeps it up to date. none: you install one; until then, nodes are not ready."}),metricsServer:boolean2().default(!1).meta({title:"Metrics server",description:"Whether Quorate installs metrics-server, which `kubectl top` and horizontal pod autoscalers need."}),cloudControllerManager:boolean2().default(!1).meta({title:"Cloud controller manager",description:"Whether Services of the type LoadBalancer get a load balancer. It is disabled until an administrator grants its IAM permissions."}),persistentDisk:boolean2().default(!1).meta({title:"Persistent disks",description:"Whether Quorate installs the CSI driver for persistent disks, and storage classes. It is disabled until an administrator grants its IAM permissions."}),charts:charts.schema}).meta({title:"Add-ons",description:"Add-ons that Quorate manages in the cluster."}).prefault({}),addons={schema:schema2,rules:[]};function quorum(voters){return Math.floor(voters/2)+1}function tolerance(voters){return voters===0?0:voters-quorum(voters)}function formed2(pattern,what,remedy3,meta2){let problem={code:"Q125",message:`This is not ${what}`,remedy:remedy3};return text(value=>pattern.test(value)?void 0:problem,{pattern:pattern.source,...meta2})}function httpsUrl(description,example){return formed2(/^https:\/\/[a-z0-9][a-z0-9.-]{0,252}(:[0-9]{1,5})?(\/[\w./~-]{0,255})?$/,"a valid HTTPS URL","Write https://HOST/PATH, without a user, a password or a query",{title:"URL",description,examples:[example]})}function certificateAuthority(){return formed2(/^(-----BEGIN CERTIFICATE-----\n[A-Za-z0-9+/=\n]+\n-----END CERTIFICATE-----(\n+|$))+$/,"a PEM certificate bundle","Paste the CA's PEM certificates as a YAML block scalar (|), without any private key",{title:"Certificate authority",description:"Certificates of its CA, as PEM. Default: the public CAs."}).optional()}function list(title,description){return array(string2().meta({title,description})).meta({title,description}).optional()}var resources=strictObject({group:formed2(/^([a-z0-9][a-z0-9.-]*)?$/,"an API group","Write it without a version, such as apps",{title:"API group",description:"Default: the core group."}).optional(),resources:list("Resources","Such as `pods` or `pods/exec`. Default: all of the group."),resourceNames:list("Names","Names of objects. Default: all.")}).meta({title:"Resources of a group",description:"Resources of one API group."}),rule=strictObject({level:_enum(["None","Metadata","Request","RequestResponse"]).meta({title:"Level",description:"How much of a request is recorded."}),users:list("Users","Names of users. Default: all."),userGroups:list("Groups","Groups of users. Default: all."),verbs:list("Verbs","Such as `get` or `delete`. Default: all."),namespaces:list("Namespaces","Names of namespaces. Default: all."),resources:array(resources).meta({title:"Resources",description:"By API group. Default: all."}).optional(),nonResourceURLs:list("Other paths","Non-resource URL paths, such as `/readyz*`.")}).meta({title:"Audit rule",description:"A rule of Kubernetes' audit policy."}),schema3=strictObject({rules:array(rule).default([]).meta({title:"Audit rules",description:"They replace Quorate's default rules. The first matching rule applies. Secrets are always recorded as Metadata."}),webhook:strictObject({url:httpsUrl("Where events are sent. It is not secret.","https://audit.example.com/events"),certificateAuthority:certificateAuthority()}).meta({title:"Audit webhook",description:"A webhook that also receives the audit events."}).optional()}).meta({title:"Audit",description:"What API servers record, and where."}).prefault({}),canMatch=({rules:rules2=[]})=>rules2.flatMap(({nonResourceURLs:paths=[],resources:resources2=[],namespaces=[]}={},index)=>{let found2=(message,remedy3)=>[{path:["rules",index],problem:{code:"Q127",message,remedy:remedy3}}];return paths.length>0&&resources2.length+namespaces.length>0?found2("This rule combines nonResourceURLs with resources or namespaces","Write two rules"):paths.some((path="*")=>!/^(\*|\/[^*]*\*?)$/.test(path))?found2("One of the nonResourceURLs is not a valid path","Begin it with a slash, and write * only at its end"):resources2.some(each=>each?.resourceNames?.length&&!each.resources?.length)?found2("This rule has resourceNames without resources","Add the resources that have these names"):[]}),hasNoToken=({webhook})=>/[^/]\/(?=[\w-]*\d)[\w-]{32}/.test(webhook?.url??"")?[{path:["webhook","url"],problem:{code:"Q125",message:"This URL seems to contain a token: plans and the metadata of replicas would show it",remedy:"Send the events to a relay of yours that adds the token. Rotate the token if it was committed"}}]:[],audit={schema:schema3,rules:[canMatch,hasNoToken]};var refusals=registry(),typeRemedies=registry();function alsoPlanned(values,works){return{refuse:value=>values.some(planned2=>planned2===value)?notYet(value,works):void 0}}var plannedKeys=registry();function onlyValue(code,what,value){return{refuse:given=>({code,message:`${quote(given)} is not ${what}`,remedy:`Write ${value}`})}}function notYet(value,works){return{code:"Q014",message:`${quote(value)} is not implemented yet`,remedy:`Use ${works}, which works today`}}var schema4=record(string2(),string2().meta({title:"Value",description:"The argument's value, as text."}).register(typeRemedies,{remedy:value=>Array.isArray(value)?"Join the entries with commas, such as A,B":void 0})).default({}).meta({title:"Extra arguments",description:"More arguments of kube-apiserver, without `--`. Those that Quorate relies on are refused.",examples:[{"event-ttl":"2h"}]}),refused=[[/[^ -~]|--[a-z-]{1,64}=/,"has a value that is not a single ASCII argument","Write one line of ASCII for each argument"],[/^((contention-)?profiling|enable-logs-handler)=false$/,"is false already"],[/^anonymous-auth=false$/,"is not needed: anonymous users reach only /livez, /readyz and /healthz"],[/^authorization-mode=(Node,RBAC|RBAC,Node)$/,"is Node,RBAC already"],[/^(oidc-|authentication-|anonymous-auth=|token-auth-)/,"configures authentication, which Quorate manages","Use authentication.issuers"],[/^audit-(policy-file|log-path|webhook-config-file)=/,"is set by Quorate","Use audit.rules or audit.webhook"],[/^audit-webhook-mode=/,"could block all requests on the webhook"],[/^(etcd-(servers|prefix|cafile|certfile|keyfile)|storage-(backend|media)|encryption-)/,"configures storage or encryption, which Quorate manages"],[/^((advertise|bind)-address=|secure-|permit-|peer-|endpoint-reconciler-|service-cluster-ip-range=)/,"configures the API's addresses, which Quorate manages"],[/^(shutdown-delay-duration|goaway-chance)=/,"is set by Quorate to drain replicas without interruption"],[/^(requestheader-|tls-sni-|kubelet-(?!timeout)|api-audiences=|service-account-(issuer|signing|lookup))/,"configures authentication between components, which Quorate manages"],[/^(authorization-|admission-control=|(contention-)?profiling=|enable-logs-handler=)/,"is a security setting that Quorate manages"],[/^disable-admission-plugins=.*(NodeRestriction|ServiceAccount|Certificate|NamespaceLifecycle|Priority|ValidatingAdmissionPolicy|Storage)/,"turns off a plugin that nodes or add-ons rely on"],[/^(allow-privileged=|enable-admission-plugins=.*AlwaysDeny|runtime-config=.*\b(all|ga|v1)(\/\w*)? *= *[fF0])/,"could stop nodes and add-ons while the API server looks ready"],[/^((emulated-|min-compatibility-)?version|help)=/,"would stop the API server from serving kubernetesVersion"],[/^[^=]*-(file|dir|path|manifest)=/,"names a file, and new replicas would not have it"]],areAllowed=all2=>Object.entries(all2).flatMap(([name7,value=""])=>{let found2=(why2,remedy4="Remove it")=>[{path:[name7],problem:{code:"Q128",message:`${quote(name7)} ${why2}`,remedy:remedy4}}];if(!/^[a-z][a-z0-9-]*$/.test(name7))return found2("is not a valid argument name","Write lower-case letters, digits and hyphens, without the leading --");let[,why,remedy3]=refused.find(([pattern])=>pattern.test(`${name7}=${value}`))??[];return why===void 0?[]:found2(why,remedy3)}),extraArgs={schema:schema4,rules:[areAllowed]};var google="https://accounts.google.com",publicIssuers=new Map([[google,["hd","email","sub"]],["https://token.actions.githubusercontent.com","repository_owner_id repository_owner repository repository_id enterprise enterprise_id actor actor_id workflow_ref sub".split(" ")],["https://gitlab.com","namespace_id namespace_path project_id project_path user_id user_login user_email ci_config_ref_uri sub".split(" ")]]),discoveryPath=/\/\.well-known\/openid-configuration\/?$/,onlyTextClaims="Remove it: Kubernetes can require only claims that the token has as text. With usernameClaim: email, it checks email_verified itself",word=/^[!-~]{1,255}$/;function claim2(title,description){return formed2(word,"the name of a claim","Write it as the token has it, without spaces",{title,description})}var issuer=strictObject({name:formed2(/^(?!(system|kubeadm|quorate)$)[a-z][a-z0-9-]{0,31}$/,"a valid issuer name","Write up to 32 lower-case letters, digits and hyphens; not system, kubeadm or quorate",{title:"Name",description:"Prefix of its user and group names, followed by a colon.",examples:["staff"]}),url:httpsUrl("The issuer, exactly as in the claim `iss` of its tokens.","https://login.example.com"),audiences:array(formed2(/^(?!quorate\/)[!-~]{1,255}$/,"a valid audience for users","Write the client ID. Audiences that begin with quorate/ are for nodes",{title:"Audience",description:"A client ID."})).meta({title:"Audiences",description:"Client IDs. A token must be for one of them.",minItems:1}),usernameClaim:claim2("Username claim","The claim that names the user, such as `email`.").default("sub"),groupsClaim:claim2("Groups claim","The claim that lists the user's groups. Default: no groups.").optional(),requiredClaims:record(string2(),string2().meta({title:"Value",description:"The value that the claim must have."}).register(typeRemedies,{remedy:value=>typeof value=="boolean"||Array.isArray(value)?onlyTextClaims:void 0})).default({}).meta({title:"Required claims",description:"Claims that a token must have, with their values.",examples:[{hd:"example.com"}]}),certificateAuthority:certificateAuthority()}).meta({title:"Issuer",description:"One OpenID Connect provider."}),schema5=array(issuer).default([]).meta({title:"Issuers",description:"OpenID Connect providers whose ID tokens the API accepts."});function bad(path,message,remedy3){return{path,problem:{code:"Q125",message,remedy:remedy3}}}var differ=all2=>["name","url"].flatMap(key2=>all2.flatMap((each,index)=>each?.[key2]===void 0||all2.findIndex(other=>other?.[key2]===each[key2])===index?[]:[bad([index,key2],`Another issuer has this ${key2}`,"List each issuer once, under a name of its own")])),areUsable=all2=>all2.flatMap(({url,audiences,groupsClaim,requiredClaims={}}={},index)=>[...audiences?.length===0?[bad([index,"audiences"],"There is no audience","List the client ID")]:[],...discoveryPath.test(url??"")?[bad([index,"url"],"This is the issuer's discovery document","Remove /.well-known/openid-configuration")]:[],...url===google&&groupsClaim!==void 0?[bad([index,"groupsClaim"],"Google's tokens have no groups","Remove the key, and bind roles to users")]:[],...Object.keys(requiredClaims).filter(name7=>!word.test(name7)).map(name7=>bad([index,"requiredClaims",name7],"This is not the name of a claim","Write it as the token has it"))]),areNarrow=all2=>all2.flatMap(({url="",requiredClaims={}}={},index)=>{let owners=publicIssuers.get(url);if(owners===void 0||owners.some(name7=>Object.hasOwn(requiredClaims,name7)))return[];let message=`Anybody can get a token from ${url}, and gets the permissions of system:authenticated with it`;return[{path:[index,"url"],problem:{code:"Q126",message,remedy:`Add ${owners[0]} to requiredClaims`}}]}),requireText=all2=>all2.flatMap(({requiredClaims={}}={},index)=>Object.entries(requiredClaims).flatMap(([name7,value])=>{if(!/^(email|phone_number)_verified$/.test(name7)||value===void 0)return[];let message=`OpenID Connect defines ${name7} as a boolean, and the API would refuse every token that has it so`;return[{path:[index,"requiredClaims",name7],problem:{code:"Q123",message,remedy:onlyTextClaims}}]})),issuers={schema:schema5,rules:[differ,areUsable,areNarrow,requireText]};var mostKiB2=32,schema6=strictObject({authentication:strictObject({issuers:issuers.schema}).meta({title:"Authentication",description:"User authentication, in addition to client certificates."}).prefault({}),audit:audit.schema,extraArgs:extraArgs.schema}).meta({title:"API server",description:"Options of the API servers. A change restarts them, one at a time."});function apiServerText(options3={}){let announced={issuers:options3.authentication?.issuers?.map(each=>({...each,requiredClaims:byKey(each?.requiredClaims)})),auditRules:options3.audit?.rules,auditWebhook:options3.audit?.webhook,extraArgs:byKey(options3.extraArgs)},parts2=Object.entries(announced).filter(([,part2={}])=>Object.keys(part2).length>0);return parts2.length===0?void 0:asciiJson(Object.fromEntries(parts2))}function byKey(record2={}){return Object.fromEntries(Object.entries(record2).sort(([a],[b])=>a<b?-1:1))}var fitMetadata2=options3=>{let size=Math.ceil((apiServerText(options3)??"").length/1024);if(size<=mostKiB2)return[];let message=`The options take ${size} KiB of instance metadata; the limit is ${mostKiB2} KiB`;return[{path:[],problem:{code:"Q125",message,remedy:"List fewer certificates or audit rules"}}]};function below(keys2,rules2,part2){return part2===void 0?[]:rules2.flatMap(rule2=>rule2(part2)).map(({path,problem})=>({path:[...keys2,...path],problem}))}var ofParts=options3=>[...below(["authentication","issuers"],issuers.rules,options3.authentication?.issuers),...below(["audit"],audit.rules,options3.audit),...below(["extraArgs"],extraArgs.rules,options3.extraArgs)],apiServer={schema:schema6,rules:[ofParts,fitMetadata2]};function votersSpread(list2,noun,instances){let counts=countByZone(instances),count=instances.length;if(counts===void 0||count<2||count>7)return[];let most=Math.max(...counts.values()),possible=Math.min(count,3),avoidable=losesQuorum(count,most)&&!losesQuorum(count,Math.ceil(count/possible));if(counts.size>=possible&&!avoidable)return[];let fate=losesQuorum(count,most)?"if it fails, etcd loses quorum":"if it fails, etcd loses most of its fault tolerance";return[crowded(list2,noun,instances,counts,fate,possible)]}function serversSpread(list2,noun,instances){let counts=countByZone(instances);return counts?.size!==1||instances.length<2?[]:[crowded(list2,noun,instances,counts,"if it fails, the API is down",Math.min(instances.length,3))]}function crowded(list2,noun,instances,counts,fate,possible){let most=Math.max(...counts.values()),zone=[...counts].find(([,count])=>count===most)?.[0],message=`${most} of ${instances.length} ${noun}s are in the zone ${zone}; ${fate}`,remedy3=`Spread the ${noun}s evenly over ${possible} zones`,last2=instances.findLastIndex(instance=>instance?.zone===zone);return{path:[list2,last2,"zone"],problem:{code:"Q048",message,remedy:remedy3}}}function countByZone(instances){let counts=new Map;for(let instance of instances){if(instance?.zone===void 0)return;counts.set(instance.zone,(counts.get(instance.zone)??0)+1)}return counts}function losesQuorum(voters,lost){return voters-lost<quorum(voters)}var replica=strictObject({name:named(replicaName,{title:"Replica name",description:"Default: <cluster>-<zone letter>. If several replicas are in one zone, each needs a name."}).optional(),zone:named(zoneName,{title:"Zone",description:"Zone of the region.",examples:["europe-west1-b"]}),machineType:machineType("Machine type of this replica, instead of controlPlane's.").optional()}).meta({title:"Replica",description:"One control-plane instance. It runs a member of etcd, unless etcd is external."}),schema7=strictObject({machineType:machineType("Machine type of all replicas without their own.").default("e2-standard-4"),acceptTwoReplicas:boolean2().default(!1).meta({title:"Accept two replicas",description:"Two replicas fail more often than one, because etcd needs both. Set this to allow two."}),acceptOutage:boolean2().default(!1).meta({title:"Accept an outage",description:"Allow changes that stop the API of a cluster with one or two replicas while a replica restarts."}),replicas:array(replica).meta({title:"Replicas",description:"1, 3, 5 or 7 control-plane instances; with external etcd, any number from 1 to 7. The first one initialises a new cluster.",minItems:1,maxItems:7}),apiServer:apiServer.schema.optional()}).meta({title:"Control plane",description:"The replicas of the control plane."}),replicaCount=({replicas:replicas2,acceptTwoReplicas:accepted})=>{if(replicas2===void 0)return[];let count=replicas2.length,found2=(code,message,remedy3)=>[{path:["replicas"],problem:{code,message,remedy:remedy3}}];if(count===0)return found2("Q040","There is no replica","List 1, 3, 5 or 7 replicas, each with its zone");if(count>7)return found2("Q042",`${count} replicas are too many for etcd`,"List at most seven replicas");if(count===2){let message="With two replicas, etcd needs both, so the failure of either one stops the cluster";return accepted===!0?found2("Q046",message,"Add a third replica"):accepted===!1?found2("Q041",message,"Add a third replica, or set acceptTwoReplicas: true"):[]}if(count%2===0){let message=`${count} replicas tolerate ${tolerance(count)} failed, like ${count-1} replicas, but each write needs ${quorum(count)} of them`;return found2("Q047",message,`List ${count-1} or ${count+1} replicas`)}return[]},serverCount=({replicas:replicas2})=>{if(replicas2===void 0||replicas2.length>0&&replicas2.length<=7)return[];let problem=replicas2.length===0?{code:"Q040",message:"There is no replica",remedy:"List at least one replica with its zone"}:{code:"Q042",message:`${replicas2.length} replicas are too many`,remedy:"List at most seven replicas"};return[{path:["replicas"],problem}]},options=section=>below(["apiServer"],apiServer.rules,section.apiServer),controlPlane={schema:schema7,rules:[options]},replicaRules={stacked:[replicaCount,({replicas:replicas2=[]})=>votersSpread("replicas","replica",replicas2)],external:[serverCount,({replicas:replicas2=[]})=>serversSpread("replicas","replica",replicas2)]};var hostName=/^(?=.{1,253}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$/,number3=/(^|\.)[0-9]+$/;function hostProblem(host){return new RegExp(addressPattern).test(host)||hostName.test(host)&&!number3.test(host)?void 0:{code:"Q095",message:`${quote(host)} is neither a DNS name in lower case nor an IPv4 address`,remedy:"Write only the DNS name or the address, such as api.prod.example.com"}}var everything=2**32,privateRanges=intervalsOf(["10.0.0.0/8","172.16.0.0/12","192.168.0.0/16"]);function internetShare(ranges2){let covered=merged(intervalsOf(ranges2));return(sizeOf(covered)-common(covered,privateRanges))/(everything-sizeOf(privateRanges))}function intervalsOf(ranges2){return ranges2.map(parseCidr).filter(range2=>range2!==void 0).map(({first,size})=>({first:first-first%size,end:first-first%size+size}))}function merged(intervals){let result=[];for(let{first,end}of intervals.toSorted((a,b)=>a.first-b.first)){let last2=result.at(-1);last2===void 0||first>last2.end?result.push({first,end}):result[result.length-1]={first:last2.first,end:Math.max(last2.end,end)}}return result}function sizeOf(intervals){return intervals.reduce((sum,{first,end})=>sum+end-first,0)}function common(some,others){let both=(a,b)=>Math.max(0,Math.min(a.end,b.end)-Math.max(a.first,b.first));return some.reduce((sum,each)=>sum+others.reduce((part2,other)=>part2+both(each,other),0),0)}var takenPorts=[22,2379,2380,2381,10248,10249,10250,10256,10257,10259];function portProblem(port2){let remedy3="Choose a port from 1 to 65535, such as 6443 or 443";if(port2<1||port2>65535)return{code:"Q038",message:`${port2} is not a port`,remedy:remedy3};if(takenPorts.includes(port2))return{code:"Q038",message:`Port ${port2} is already used by another program on every replica`,remedy:remedy3}}var fields={port:whole2(portProblem,{title:"Port",description:"Port of the API.",minimum:1,maximum:65535,not:{enum:takenPorts}}).default(6443),extraSans:array(text(hostProblem,{title:"Name",description:"DNS name or IPv4 address.",examples:["api.example.com"]})).default([]).meta({title:"Extra SANs",description:"Additional subject alternative names for the API servers' certificates, such as your DNS name for the API."})},privateRanges2=["10.0.0.0/8","172.16.0.0/12","192.168.0.0/16"],range=cidr({title:"Allowed range",description:"IPv4 range that may reach the API."}),ranges=description=>array(range).meta({title:"Allowed ranges",description,minItems:1});function allowedCidrs(usual,description){return ranges(description).default([...usual])}var somebody=({allowedCidrs:allowed})=>allowed===void 0||allowed.length>0?[]:[{path:["allowedCidrs"],problem:{code:"Q037",message:"An empty list would open the API to the whole internet: GCE applies a firewall rule without ranges to every address",remedy:"List the ranges that may reach the API"}}];function free(taken,program){return({port:port2})=>{if(port2===void 0||!taken.includes(port2))return[];let message=`Port ${port2} is used by ${program} on every replica`;return[{path:["port"],problem:{code:"Q038",message,remedy:"Choose another one, such as 6443 or 443"}}]}}var mostOfInternet=.01;function isOpen(ranges2){return internetShare(ranges2)>mostOfInternet}var exposure=({allowedCidrs:allowed})=>{if(allowed===void 0||allowed.length===0)return[];let ranges2=allowed.filter(range2=>range2!==void 0);if(!isOpen(ranges2))return[];let sizes2=allowed.map(range2=>parseCidr(range2??"")?.size??0),message=`${partOfInternet(ranges2)} may reach the API`;return[{path:["allowedCidrs",sizes2.indexOf(Math.max(...sizes2))],problem:{code:"Q049",message,remedy:"List only the ranges that need it, such as 203.0.113.0/24"}}]};function partOfInternet(ranges2){let share=internetShare(ranges2);return share===1?"The whole internet":`${Math.min(99,Math.round(share*100))} % of the internet`}var access={fields,allowedCidrs,requiredCidrs:ranges,rules:{somebody,free,exposure},metadata:{address:string2(),port:number2(),extraSans:array(string2()).readonly().default([])}};var kind=literal("external").meta({title:"Endpoint kind",description:"external: a regional static IP on a passthrough load balancer."}).optional().default("external"),schema8=strictObject({kind,loadBalancer:_enum(["whenReplicated","always"]).meta({title:"Load balancer",description:"whenReplicated: a single replica holds the endpoint's IP itself. always: the IP is on a load balancer from the start and never moves; recommended for a cluster that will grow."}).default("whenReplicated"),internalAddress:boolean2().meta({title:"Internal address",description:"Whether there is a second address, of the cluster's subnetwork, for nodes and clients in your network. The cluster then always has a load balancer."}).default(!1),...access.fields,allowedCidrs:access.allowedCidrs(["0.0.0.0/0"],"Client ranges that may reach the API; by default the whole internet, which raises a warning.")}),external={schema:schema8,rules:[access.rules.somebody,access.rules.exposure],metadata:object({kind:literal("external"),...access.metadata})};var schema9=strictObject({kind:literal("internal").meta({title:"Endpoint kind",description:"internal: a static IP of the cluster's subnetwork, on an internal passthrough load balancer. Nobody outside the network reaches it."}),globalAccess:boolean2().meta({title:"Global access",description:"Whether clients in other regions of the network reach the API, too."}).default(!1),...access.fields,allowedCidrs:access.allowedCidrs(privateRanges2,"Client ranges that may reach the API; by default all private ones.")}),internal={schema:schema9,rules:[access.rules.somebody],metadata:object({kind:literal("internal"),globalAccess:boolean2(),...access.metadata})};var schema10=strictObject({kind:literal("unmanaged").meta({title:"Endpoint kind",description:"unmanaged: a load balancer of your own. Quorate creates none; `quorate balancer-config` prints what yours needs."}),host:text(hostProblem,{title:"Host",description:"DNS name or IPv4 address at which clients and nodes reach your load balancer.",examples:["api.prod.example.com"]}),...access.fields,allowedCidrs:access.requiredCidrs("Addresses that your load balancer connects from, for health checks too. Not those of the cluster's own nodes.")}),unmanaged={schema:schema10,rules:[access.rules.somebody],metadata:object({kind:literal("unmanaged"),host:string2(),allowedCidrs:array(string2()).readonly(),...access.metadata})};var haproxy=[6444,6445,6446],schema11=strictObject({kind:literal("virtualIp").meta({title:"Endpoint kind",description:"virtualIp: a static IP of the cluster's subnetwork that one replica holds. HAProxy there sends clients to all replicas; keepalived chooses who takes the IP when its holder fails."}),...access.fields,allowedCidrs:access.allowedCidrs(privateRanges2,"Client ranges that may reach the API; by default all private ones.")}),virtualIp={schema:schema11,rules:[access.rules.somebody,access.rules.free(haproxy,"HAProxy")],metadata:object({kind:literal("virtualIp"),...access.metadata})};var kinds={external,internal,unmanaged,virtualIp},all=Object.values(kinds),schema12=discriminatedUnion("kind",all.map(each=>each.schema)).meta({title:"Endpoint",description:"Where clients and kubelets reach the API. Its IP never changes."}).prefault({}),metadata=discriminatedUnion("kind",all.map(each=>each.metadata)),ofItsKind=section=>(section.kind===void 0?[]:kinds[section.kind].rules).flatMap(rule2=>rule2(section)),endpoint={schema:schema12,rules:[ofItsKind],metadata};var diskTypes=["pd-ssd","hyperdisk-balanced","pd-balanced","pd-standard"],persistentDisk=["pd-ssd","pd-balanced","pd-standard"],solidState=["pd-ssd","pd-balanced","hyperdisk-balanced"],hyperdisk=["hyperdisk-balanced"],table=[{names:"n1 f1 g1 custom",disks:persistentDisk,changesSeries:!0,gbPerCpu:[3.75,6.5,.9]},{names:"e2 n2 n2d t2d c2",disks:persistentDisk,changesSeries:!0,gbPerCpu:[4,8,1]},{names:"c2d",disks:persistentDisk,changesSeries:!0,gbPerCpu:[4,8,2]},{names:"m1 m2",disks:[...persistentDisk,...hyperdisk],changesSeries:!0},{names:"t2a",disks:persistentDisk,arm:!0,gbPerCpu:[4]},{names:"c3",disks:solidState,gbPerCpu:[4,8,2]},{names:"c3d",disks:solidState,gbPerCpu:[4,8]},{names:"m3 z3",disks:solidState},{names:"c4a n4a",disks:hyperdisk,arm:!0,gbPerCpu:[4,8,2]},{names:"n4 n4d",disks:hyperdisk,gbPerCpu:[4,8,2]},{names:"c4",disks:hyperdisk,gbPerCpu:[3.75,7.75,2]},{names:"c4d m4 x4",disks:hyperdisk},{names:"a2",disks:persistentDisk,gpus:!0},{names:"g2",disks:["pd-ssd","pd-balanced"],gpus:!0,gbPerCpu:[4]},{names:"a3 a4 g4",disks:hyperdisk,gpus:!0},{names:"a4x",disks:hyperdisk,gpus:!0,arm:!0}],unknown2={names:"",disks:hyperdisk},byName=new Map(table.flatMap(series=>series.names.split(" ").map(name7=>[name7,series])));function disksOf(machineType2){let{disks}=seriesOf(machineType2);return diskTypes.filter(type=>disks.includes(type))}function isArm(machineType2){return seriesOf(machineType2).arm===!0}function hasGpus(machineType2){return seriesOf(machineType2).gpus===!0}function kubeadmShortfall(machineType2){let[,customMb]=/custom-\w+-(\d+)/.exec(machineType2)??[],hasOneCpu=/^[fg]1-|-(standard|highmem|highcpu)-1$|custom-1-/.test(machineType2);if(!(!hasOneCpu&&machineType2!=="e2-micro"&&!(Number(customMb)<1700)))return{message:`${machineType2} has ${hasOneCpu?"one CPU":"too little memory"}, and kubeadm needs 2 CPUs and 1700 MB for a replica`,remedy:"Choose a larger machine type, such as e2-standard-2"}}function seriesOf(machineType2){return byName.get(nameOf(machineType2))??unknown2}function nameOf(machineType2){return machineType2.split("-")[0]??""}var diskSize={min:10,max:65536};function diskSizeProblem(sizeGb){if(!(sizeGb>=diskSize.min&&sizeGb<=diskSize.max))return{code:"Q028",message:`A disk of ${sizeGb} GB is ${sizeGb<diskSize.min?"too small":"too large"}`,remedy:`Choose a size from ${diskSize.min} to ${diskSize.max} GB`}}var onlyQuorumReads={refuse:()=>({code:"Q045",message:"Quorum reads cannot be turned off, because stale reads break leader election and controllers",remedy:"Write true, or omit the key"})},disk=strictObject({type:_enum(diskTypes).meta({title:"Disk type",description:"etcd waits for every write, so a slow disk makes a slow API. Default: pd-ssd, or hyperdisk-balanced for machines that cannot use pd-ssd."}).optional(),sizeGb:whole2(diskSizeProblem,{title:"Disk size",description:"Size in GB. It can grow, never shrink.",minimum:diskSize.min,maximum:diskSize.max}).default(50)}).meta({title:"etcd disk",description:"The data disk of each member."}).prefault({}),quorumReads=literal(!0).meta({title:"Quorum reads",description:"Reads are linearizable. They cannot be turned off."}).register(refusals,onlyQuorumReads).default(!0),planned={version:"Remove it: a new cluster gets the version that Quorate is tested with, and keeps that"},stacked=strictObject({topology:literal("stacked").meta({title:"etcd topology",description:"stacked: a member on every replica."}).optional().default("stacked"),quorumReads,disk}).register(plannedKeys,planned),node2=strictObject({name:named(replicaName,{title:"etcd node name",description:"Default: <cluster>-etcd-<zone letter>. If several nodes are in one zone, each needs a name."}).optional(),zone:named(zoneName,{title:"Zone",description:"Zone of the region.",examples:["europe-west1-b"]}),machineType:machineType("Machine type of this node, instead of etcd's.").optional()}).meta({title:"etcd node",description:"One instance that runs a member of etcd and nothing else."}),external2=strictObject({topology:literal("external").meta({title:"etcd topology",description:"external: members on instances of their own."}),machineType:machineType("Machine type of all nodes without their own.").default("e2-standard-2"),nodes:array(node2).meta({title:"etcd nodes",description:"1, 3 or 5 instances. The first one bootstraps a new cluster.",minItems:1,maxItems:5}),quorumReads,disk}).register(plannedKeys,planned),schema13=discriminatedUnion("topology",[stacked,external2]).meta({title:"etcd",description:"The cluster's etcd."}).prefault({}),nodeCount=section=>{let nodes2="nodes"in section?section.nodes:void 0;if(nodes2===void 0||[1,3,5].includes(nodes2.length))return[];let message=`etcd cannot have ${nodes2.length===0?"no node":`${nodes2.length} nodes`}`;return[{path:["nodes"],problem:{code:"Q097",message,remedy:"List 1, 3 or 5 nodes, each with its zone"}}]},nodesSpread=section=>votersSpread("nodes","etcd node","nodes"in section?section.nodes??[]:[]),etcd={schema:schema13,rules:[nodeCount,nodesSpread]};var armFamilies={"debian-cloud/debian-12":"debian-cloud/debian-12-arm64","debian-cloud/debian-13":"debian-cloud/debian-13-arm64","ubuntu-os-cloud/ubuntu-2404-lts-amd64":"ubuntu-os-cloud/ubuntu-2404-lts-arm64"},images=Object.keys(armFamilies);function armFamilyOf(image3){return armFamilies[image3]}var defaultPods="10.244.0.0/16",defaultServices="10.96.0.0/12",goodPods="10.64.0.0/14",autoMode={first:10*2**24+128*2**16,size:2**23,prefix:9},schema14=strictObject({name:named(networkName,{title:"Network",description:"VPC network, by its short name."}).default("default"),subnetwork:named(networkName,{title:"Subnetwork",description:"Subnetwork of the region; by default it has the network's name, as in auto-mode networks."}).optional(),podCidr:cidr({title:"Pod range",description:"IPv4 range that pods get addresses from, /8 to /21."}).default(defaultPods),serviceCidr:cidr({title:"Service range",description:"IPv4 range that services get addresses from, /12 to /28; it may not overlap the pod range."}).default(defaultServices),egress:_enum(["managedNat","existingNat"]).meta({title:"Egress",description:"How replicas reach the internet: through a Cloud NAT of the cluster's own, or through yours."}).register(refusals,alsoPlanned(["externalIps"],"managedNat or existingNat")).default("managedNat"),natIps:array(ipAddress({title:"NAT address",description:"External IPv4 address of your NAT."})).default([]).meta({title:"NAT addresses",description:"With egress: existingNat, the addresses of that NAT. The API is open to them, because nodes reach it from there."})}).meta({title:"Network",description:"The cluster's VPC network and IP ranges."}).register(plannedKeys,{hostProject:"Remove it, and use a network of the cluster's own project: a Shared VPC cannot be used yet"}).prefault({}),sizes=[{key:"podCidr",least:8,most:21},{key:"serviceCidr",least:12,most:28}],rangeSizes=network2=>sizes.flatMap(({key:key2,least,most})=>{let prefix=parseCidr(network2[key2]??"")?.prefix;if(prefix===void 0||prefix>=least&&prefix<=most)return[];let message=`A /${prefix} is too ${prefix<least?"large":"small"} for ${key2}`,remedy3=`Choose a range from /${least} to /${most}`;return[{path:[key2],problem:{code:"Q039",message,remedy:remedy3}}]});function nodeCapacity(network2){let range2=network2?.podCidr??"",size=parseCidr(range2)?.size;return size===void 0||size<2048?void 0:{range:range2,nodes:size/256}}var reserved=[{range:"0.0.0.0/8",use:"unspecified addresses"},{range:"127.0.0.0/8",use:"loopback"},{range:"169.254.169.254/32",use:"the metadata server"},{range:"169.254.0.0/16",use:"link-local addresses",only:"podCidr"},{range:"224.0.0.0/4",use:"multicast"}],rangesRoutable=network2=>sizes.flatMap(({key:key2,least})=>{let own2=parseCidr(network2[key2]??"");if(own2===void 0||own2.prefix<least)return[];let hit=reserved.find(({range:range2,only:only2=key2})=>only2===key2&&overlap(own2,parseCidr(range2)));if(hit===void 0)return[];let message=`${network2[key2]} overlaps ${hit.range}, which is reserved for ${hit.use}`,remedy3=`Choose a private range, such as ${key2==="podCidr"?goodPods:defaultServices}`;return[{path:[key2],problem:{code:"Q104",message,remedy:remedy3}}]}),rangesApart=({podCidr,serviceCidr})=>{let pods=parseCidr(podCidr??""),services=parseCidr(serviceCidr??"");if(pods===void 0||services===void 0||!overlap(pods,services))return[];let message=`The service range ${serviceCidr} overlaps the pod range ${podCidr}`,remedy3=`Choose ranges that do not overlap, such as ${goodPods} and ${defaultServices}`;return[{path:[serviceCidr===defaultServices?"podCidr":"serviceCidr"],problem:{code:"Q036",message,remedy:remedy3}}]},besideSubnetworks=({name:name7,...ranges2})=>name7!=="default"?[]:["podCidr","serviceCidr"].flatMap(key2=>{let range2=ranges2[key2]??"",parsed=parseCidr(range2);if(range2===defaultPods||parsed===void 0||!overlap(parsed,autoMode))return[];let message=`${range2} overlaps 10.128.0.0/9, which the default network uses for its current and future subnetworks`,remedy3=`For a new cluster, choose a range outside of it, such as ${goodPods}. A cluster that exists keeps its range`;return[{path:[key2],problem:{code:"Q093",message,remedy:remedy3}}]}),natIpsOfOwnNat=({egress,natIps})=>egress==="managedNat"&&natIps!==void 0&&natIps.length>0?[{path:["natIps"],problem:{code:"Q091",message:"natIps is only for an existing NAT, but egress is managedNat",remedy:"Write egress: existingNat, or remove natIps: the cluster's own NAT may reach the API anyway"}}]:egress!=="existingNat"||natIps===void 0||natIps.length>0?[]:[{path:["egress"],problem:{code:"Q092",message:"Nodes reach the API through your NAT, but the file does not name its addresses",remedy:"List them in natIps: the API is then open to them"}}],network={schema:schema14,rules:[rangeSizes,rangesRoutable,rangesApart,besideSubnetworks,natIpsOfOwnNat],metadata:object({podCidr:string2(),serviceCidr:string2()})};var minors=[34,35,36],number4="(0|[1-9][0-9]{0,5})",exact=new RegExp(`^${number4}\\.${number4}\\.${number4}$`),kubernetesPattern=`^1\\.(${minors.join("|")})\\.${number4}$`,providerPattern=`^[567]\\.${number4}\\.${number4}$`;function kubernetesVersionProblem(version2){let parts2=exact.exec(version2),remedy3=`Write a version from 1.${minors[0]} to 1.${minors.at(-1)} in full, such as 1.${minors.at(-1)}.3`;if(parts2===null)return{code:"Q030",message:`${quote(version2)} is not a Kubernetes version of the form x.y.z`,remedy:remedy3};if(!(parts2[1]==="1"&&minors.some(minor=>String(minor)===parts2[2])))return{code:"Q031",message:`Kubernetes ${parts2[1]}.${parts2[2]} is not supported`,remedy:remedy3}}function providerVersionProblem(version2){if(!new RegExp(providerPattern).test(version2))return{code:"Q032",message:`${quote(version2)} is not an exact version of the google provider's major versions 5, 6 or 7`,remedy:"Write one version in full, such as 7.33.0, so that plan and apply run the same provider"}}function minorOf(version2){return Number(version2.split(".")[1])}var backend=discriminatedUnion("kind",[strictObject({kind:literal("gcs").meta({title:"Backend kind",description:"gcs: a Cloud Storage bucket."}),bucket:named(bucketName,{title:"Bucket",description:"Bucket for Terraform's state, which goes under quorate/<project>/<name>."})}),strictObject({kind:literal("local").meta({title:"Backend kind",description:"local: a directory on this machine."}),path:named(statePath,{title:"Path",description:"Directory for Terraform's state."}).default(".quorate")})]).meta({title:"Backend",description:"Where Terraform's state lives."}),schema15=strictObject({backend,googleProviderVersion:text(providerVersionProblem,{title:"Google provider version",description:"Exact version of Terraform's google provider, so that plan and apply use the same one.",pattern:providerPattern}).default("7.33.0")}).meta({title:"Terraform",description:"State and provider."}),terraform={schema:schema15};var part="[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?",domain="[a-z0-9]([a-z0-9-]*[a-z0-9])?",key=`(${domain}(\\.${domain})*/)?${part}`,taintPattern=`^${key}(=(${part})?)?:(NoSchedule|PreferNoSchedule|NoExecute)$`,reserved2=/(^|\.)(kubernetes\.io|k8s\.io)$/,granted=/(^|\.)(node|kubelet)\.kubernetes\.io$/;function labelProblem(name7,value){let[domain2]=name7.includes("/")?name7.split("/"):[],message=`A node cannot have the label ${quote(`${name7}=${value}`)}`;if(!new RegExp(`^${key}$`).test(name7)||!new RegExp(`^(${part})?$`).test(value))return{code:"Q100",message,remedy:"Use at most 63 letters, digits, hyphens, underscores and dots in the key and in the value, such as tier: batch"};if(domain2==="quorate.dev"||domain2!==void 0&&reserved2.test(domain2)&&!granted.test(domain2))return{code:"Q100",message:`${message}: the prefix ${domain2} is reserved for ${domain2==="quorate.dev"?"Quorate":"Kubernetes"}`,remedy:"Use a label without a prefix, or with your own domain"}}function taintProblem(taint){if(!new RegExp(taintPattern).test(taint))return{code:"Q100",message:`${quote(taint)} is not a taint`,remedy:"Write KEY=VALUE:EFFECT, such as dedicated=batch:NoSchedule. The effects are NoSchedule, PreferNoSchedule and NoExecute"}}var mostNodes=1e3,diskSize2={min:20,max:65536};function sizeProblem(size){return size>=0&&size<=mostNodes?void 0:{code:"Q098",message:`A pool cannot have ${size} nodes`,remedy:`Write a number from 0 to ${mostNodes}`}}function diskProblem(sizeGb){return sizeGb>=diskSize2.min&&sizeGb<=diskSize2.max?void 0:{code:"Q028",message:`A boot disk of ${sizeGb} GB is ${sizeGb<diskSize2.min?"too small":"too large"} for a node`,remedy:`Choose a size from ${diskSize2.min} to ${diskSize2.max} GB`}}function nodeCount2(title,description){return whole2(sizeProblem,{title,description,minimum:0,maximum:mostNodes})}var pool=strictObject({name:named(poolName,{title:"Pool name",description:"Part of the names of its nodes, such as prod-general-b-x7k2.",examples:["general"]}),zones:array(named(zoneName,{title:"Zone",description:"Zone of the region.",examples:["europe-west1-b"]})).meta({title:"Zones",description:"Zones of the pool. Nodes are spread evenly over them.",minItems:1}),size:nodeCount2("Size","Total number of nodes across all zones. Write this or `autoscale`.").optional(),autoscale:strictObject({min:nodeCount2("Minimum","Minimum number of nodes across all zones."),max:nodeCount2("Maximum","Maximum number of nodes across all zones.")}).meta({title:"Autoscale",description:"Instead of `size`: the cluster autoscaler adds and removes nodes."}).optional(),machineType:machineType("Machine type of its nodes.").default("e2-standard-4"),diskSizeGb:whole2(diskProblem,{title:"Disk size",description:"Size of each node's boot disk in GB. Container images and logs are there.",minimum:diskSize2.min,maximum:diskSize2.max}).default(100),labels:record(string2(),string2().meta({title:"Value",description:"The label's value. It may be empty."})).default({}).meta({title:"Labels",description:"Kubernetes labels of the pool's nodes.",examples:[{tier:"batch"}]}),taints:array(text(taintProblem,{title:"Taint",description:"A taint in the syntax of `kubectl taint`.",pattern:taintPattern,examples:["dedicated=batch:NoSchedule"]}).register(typeRemedies,{remedy:()=>"Write KEY=VALUE:EFFECT, such as dedicated=batch:NoSchedule"})).default([]).meta({title:"Taints",description:"Taints of the pool's nodes, each as KEY=VALUE:EFFECT."}),spot:boolean2().default(!1).meta({title:"Spot",description:"Spot VMs cost less, and Compute Engine may stop them at any time."}),autoRepair:boolean2().default(!0).meta({title:"Auto repair",description:"Compute Engine recreates a node if its kubelet or containerd has not answered for five minutes."}),serviceAccount:named(accountId,{title:"Service account",description:"ID of your own service account in the project, as which its nodes run. Without it, pools share one.",examples:["batch-nodes"]}).optional()}).meta({title:"Worker pool",description:"A group of identical worker nodes."}),schema16=array(pool).default([]).meta({title:"Workers",description:"Pools of nodes for workloads. Compute Engine replaces a node that is gone."}),namesAndZones=pools=>pools.flatMap((pool2,index)=>{let earlier2=pools.slice(0,index).some(other=>other?.name!==void 0&&other.name===pool2?.name),zones=pool2?.zones?.filter(zone=>zone!==void 0)??[],repeated=zones.findIndex((zone,at2)=>zones.indexOf(zone)!==at2),found2=(path,problem)=>[{path:[index,...path],problem}];return[...earlier2?found2(["name"],{code:"Q099",message:`Another pool has the name ${quote(String(pool2?.name))}`,remedy:"Give each pool its own name"}):[],...pool2?.zones?.length===0?found2(["zones"],{code:"Q098",message:"The pool has no zone",remedy:"List at least one zone"}):[],...repeated<0?[]:found2(["zones",repeated],{code:"Q098",message:`The pool lists the zone ${zones[repeated]} twice`,remedy:"List each zone once; nodes are spread evenly over them"})]}),mostRepaired=25,repairedGroups=pools=>{let count=pools.flatMap(pool2=>pool2?.autoRepair===!0?pool2.zones??[]:[]).length;if(count<=mostRepaired)return[];let message=`The pools with autoRepair have ${count} instance groups (one per pool and zone); the limit is ${mostRepaired}`;return[{path:[],problem:{code:"Q098",message,remedy:"Write autoRepair: false in some pools"}}]},labelsOfNodes=pools=>pools.flatMap((pool2,index)=>Object.entries(pool2?.labels??{}).flatMap(([key2,value])=>{let problem=labelProblem(key2,String(value));return problem===void 0?[]:[{path:[index,"labels",key2],problem}]})),taintsOfNodes=pools=>pools.flatMap((pool2,index)=>{let taints=(pool2?.taints??[]).map(taint=>taint?.replace(/=[^:]*/,""));return taints.flatMap((taint,at2)=>{if(taint===void 0||taints.indexOf(taint)===at2)return[];let message=`The pool has two taints ${quote(taint)}`;return[{path:[index,"taints",at2],problem:{code:"Q100",message,remedy:"Write one of them"}}]})}),workers={schema:schema16,rules:[namesAndZones,repairedGroups,labelsOfNodes,taintsOfNodes]};var clusterFile=strictObject({apiVersion:literal("quorate.dev/v1").meta({title:"API version",description:"Version of this format."}).register(refusals,onlyValue("Q015","an apiVersion that Quorate reads","quorate.dev/v1")),kind:literal("Cluster").meta({title:"Kind",description:"What the file describes."}).register(refusals,onlyValue("Q016","a kind that Quorate reads","Cluster")),metadata:strictObject({name:named(clusterName,{title:"Cluster name",description:"At most 20 characters, because resource names derive from it. It cannot change later."})}).meta({title:"Metadata",description:"Identifies the cluster."}),spec:strictObject({project:named(projectId,{title:"Project",description:"ID of the Google Cloud project."}),region:named(regionName,{title:"Region",description:"Region of all replicas, such as europe-west1."}),kubernetesVersion:text(kubernetesVersionProblem,{title:"Kubernetes version",description:"Full version x.y.z.",pattern:kubernetesPattern,examples:["1.36.3"]}),image:_enum(images).default("debian-cloud/debian-12").meta({title:"Image",description:"Image family of the replicas. Another family replaces them, one at a time. Arm machines use the Arm image of the same release."}),deletionProtection:boolean2().default(!0).meta({title:"Deletion protection",description:"Protects instances, data disks and the address from deletion. A reviewed step removes the protection only from what the plan deletes."}),network:network.schema,controlPlane:controlPlane.schema,endpoint:endpoint.schema,etcd:etcd.schema,workers:workers.schema,addons:addons.schema,terraform:terraform.schema}).meta({title:"Spec",description:"The desired state of the cluster."})}).meta({title:"Quorate cluster",description:"A highly available Kubernetes control plane on Compute Engine."});function defaultReplicaName(cluster,zone){return`${cluster}-${zone.slice(-1)}`}function defaultNodeName(cluster,zone){return`${cluster}-etcd-${zone.slice(-1)}`}var clusterSpec=clusterFile.transform(specOf);function specOf({metadata:metadata8,spec}){let{name:name7,subnetwork=name7,...network2}=spec.network,{machineType:machineType2,replicas:replicas2,...controlPlane2}=spec.controlPlane;return{name:metadata8.name,...spec,network:{name:name7,subnetwork,...network2},controlPlane:{...controlPlane2,replicas:replicas2.map(replica2=>({...replica2,name:replica2.name??defaultReplicaName(metadata8.name,replica2.zone),machineType:replica2.machineType??machineType2}))},etcd:etcdOf(metadata8.name,spec.etcd)}}function etcdOf(cluster,etcd2){if(etcd2.topology==="stacked")return etcd2;let{machineType:machineType2,nodes:nodes2,...others}=etcd2;return{...others,nodes:nodes2.map(node3=>({...node3,name:node3.name??defaultNodeName(cluster,node3.zone),machineType:node3.machineType??machineType2}))}}function hasErrors(diagnostics){return diagnostics.some(diagnostic=>diagnostic.severity==="error")}var codes={Q001:{severity:"error",title:"Not valid YAML"},Q002:{severity:"error",title:"Duplicate key"},Q003:{severity:"error",title:"Several documents in one file"},Q004:{severity:"error",title:"Empty file"},Q005:{severity:"error",title:"File too large"},Q006:{severity:"error",title:"Nested too deeply"},Q007:{severity:"error",title:"Control character"},Q008:{severity:"error",title:"Unsupported YAML feature"},Q010:{severity:"error",title:"Unknown key"},Q011:{severity:"error",title:"Missing key"},Q012:{severity:"error",title:"Wrong type"},Q013:{severity:"error",title:"Value not allowed"},Q014:{severity:"error",title:"Not implemented yet"},Q015:{severity:"error",title:"Unsupported apiVersion"},Q016:{severity:"error",title:"Unsupported kind"},Q017:{severity:"error",title:"Invisible or look-alike character"},Q019:{severity:"error",title:"Bad IP address"},Q020:{severity:"error",title:"Bad cluster name"},Q021:{severity:"error",title:"Bad replica name"},Q022:{severity:"error",title:"Bad project ID"},Q023:{severity:"error",title:"Bad region"},Q024:{severity:"error",title:"Bad zone, or a zone outside the region"},Q025:{severity:"error",title:"Bad network or subnetwork name"},Q026:{severity:"error",title:"Bad machine type"},Q027:{severity:"error",title:"Bad bucket name"},Q028:{severity:"error",title:"Disk size out of range"},Q029:{severity:"error",title:"Bad path for local state"},Q030:{severity:"error",title:"Bad Kubernetes version"},Q031:{severity:"error",title:"Unsupported Kubernetes version"},Q032:{severity:"error",title:"Bad google provider version"},Q033:{severity:"error",title:"Bad CIDR range"},Q034:{severity:"error",title:"Host bits set in a CIDR range"},Q035:{severity:"error",title:"IPv6 range"},Q036:{severity:"error",title:"Pod and service ranges overlap"},Q037:{severity:"error",title:"Empty list of allowed ranges"},Q038:{severity:"error",title:"Port out of range or taken"},Q039:{severity:"error",title:"Pod or service range of an unusable size"},Q040:{severity:"error",title:"No replica"},Q041:{severity:"error",title:"Two replicas not accepted"},Q042:{severity:"error",title:"More than seven replicas"},Q043:{severity:"error",title:"Replica name already taken"},Q044:{severity:"error",title:"Replicas in one zone without names"},Q045:{severity:"error",title:"Quorum reads turned off"},Q046:{severity:"warning",title:"Two replicas"},Q047:{severity:"warning",title:"Even number of replicas"},Q048:{severity:"warning",title:"Replicas not spread over zones"},Q049:{severity:"warning",title:"API open to the world"},Q050:{severity:"error",title:"Cannot change on an existing cluster"},Q051:{severity:"error",title:"Change not implemented yet"},Q052:{severity:"error",title:"Disk would shrink"},Q053:{severity:"error",title:"Not enough healthy voters for this change"},Q054:{severity:"error",title:"New member while a voter is not healthy"},Q055:{severity:"warning",title:"A deleted file does not delete its cluster"},Q056:{severity:"error",title:"The only replica cannot be replaced"},Q057:{severity:"error",title:"Outage not accepted"},Q058:{severity:"warning",title:"Two voters for some time"},Q059:{severity:"warning",title:"Continues an interrupted replacement"},Q060:{severity:"error",title:"File cannot be read"},Q061:{severity:"error",title:"Two files for one cluster"},Q062:{severity:"error",title:"Not a regular file"},Q063:{severity:"error",title:"Link that points out of the folder"},Q064:{severity:"error",title:"No cluster file found"},Q065:{severity:"error",title:"Nothing to compare the file with"},Q066:{severity:"error",title:"Not text in UTF-8"},Q067:{severity:"error",title:"Unsafe file name"},Q068:{severity:"error",title:"Unusable Terraform state"},Q069:{severity:"error",title:"Too many changed files"},Q070:{severity:"error",title:"No such replica or zone"},Q071:{severity:"error",title:"Cannot be edited in place"},Q072:{severity:"error",title:"Edit of a symbolic link"},Q073:{severity:"error",title:"File cannot be written"},Q074:{severity:"error",title:"Cluster file already exists"},Q075:{severity:"error",title:"Missing answer"},Q079:{severity:"error",title:"Two clusters with the same name"},Q080:{severity:"error",title:"Unknown member of etcd"},Q081:{severity:"error",title:"etcd raises an alarm"},Q082:{severity:"error",title:"etcd has no leader"},Q083:{severity:"error",title:"Zone that does not exist"},Q084:{severity:"error",title:"Name used by another cluster"},Q085:{severity:"warning",title:"The plan only reverts drift"},Q086:{severity:"warning",title:"Reverting drift reopens access to the API"},Q087:{severity:"warning",title:"Add-on that is not ready"},Q088:{severity:"warning",title:"Nodes without a pod network"},Q089:{severity:"warning",title:"Closes access that an earlier release left open"},Q090:{severity:"error",title:"Disk type that the machine cannot use"},Q091:{severity:"error",title:"NAT addresses set for a managed NAT"},Q092:{severity:"warning",title:"Unknown NAT addresses"},Q093:{severity:"warning",title:"Range overlaps auto mode subnetworks"},Q094:{severity:"warning",title:"Replicas are replaced"},Q095:{severity:"error",title:"Bad host name"},Q096:{severity:"warning",title:"Your load balancer's backends must be updated"},Q097:{severity:"error",title:"Unsupported number of etcd nodes"},Q098:{severity:"error",title:"Bad size or zones of a worker pool"},Q099:{severity:"error",title:"Bad worker pool name, or one that is taken"},Q100:{severity:"error",title:"Label or taint that a node cannot have"},Q101:{severity:"warning",title:"Nodes that are not ready"},Q102:{severity:"error",title:"More nodes than the pod range holds"},Q103:{severity:"warning",title:"Pod range that is too small for the nodes"},Q104:{severity:"error",title:"Reserved range"},Q105:{severity:"error",title:"Change to a machine type that is too small for kubeadm"},Q106:{severity:"warning",title:"Machine type that is too small for kubeadm"},Q107:{severity:"error",title:"Project lacks what the change needs"},Q108:{severity:"warning",title:"Project may lack what the change needs"},Q109:{severity:"warning",title:"Only the control plane is repaired"},Q110:{severity:"error",title:"Bad name or namespace of a chart"},Q111:{severity:"error",title:"Bad chart repository"},Q112:{severity:"error",title:"Chart that is not pinned"},Q113:{severity:"error",title:"Too many charts or values"},Q114:{severity:"error",title:"Secret in the values of a chart"},Q115:{severity:"warning",title:"Value that looks like a secret"},Q116:{severity:"warning",title:"Chart that is not ready"},Q117:{severity:"warning",title:"Add-on waits for IAM permissions"},Q118:{severity:"warning",title:"Ambiguous value of a chart"},Q120:{severity:"error",title:"Pool without either size or autoscale"},Q121:{severity:"error",title:"Bad minimum or maximum of an autoscaled pool"},Q122:{severity:"error",title:"Service account that nodes cannot run as"},Q123:{severity:"warning",title:"Required claim that is not text"},Q125:{severity:"error",title:"Bad option of the API server"},Q126:{severity:"warning",title:"Issuer that lets everybody log in"},Q127:{severity:"error",title:"Audit rule that Kubernetes refuses"},Q128:{severity:"error",title:"API server argument not allowed"},Q129:{severity:"warning",title:"Replica must restart to use API server options"},Q130:{severity:"warning",title:"Volumes are kept"},Q131:{severity:"warning",title:"Load balancers are kept"},Q132:{severity:"warning",title:"Cannot list volumes or load balancers"},Q133:{severity:"error",title:"Volumes to delete cannot be listed"},Q134:{severity:"warning",title:"Volume in use outside the cluster"},Q135:{severity:"error",title:"Cluster on which workloads cannot be rehearsed"},Q136:{severity:"warning",title:"Left out of the rehearsal"}};function diagnose(problem,position){let{code,message,remedy:remedy3}=problem;return{severity:codes[code].severity,code,message,remedy:remedy3,position}}var chartRules=({spec})=>charts.rules.flatMap(rule2=>rule2(spec?.addons?.charts??[])).map(({path,problem})=>({path:["spec","addons","charts",...path],problem}));var replicasPath=["spec","controlPlane","replicas"],nodesPath=["spec","etcd","nodes"];function inSection(key2,rules2){return({spec})=>{let section=spec?.[key2];return section===void 0?[]:rules2.flatMap(rule2=>rule2(section)).map(({path,problem})=>({path:["spec",key2,...path],problem}))}}function instanceLists({spec}){let etcd2=spec?.etcd,replicas2={path:replicasPath,noun:"replica",entries:spec?.controlPlane?.replicas??[],machineType:spec?.controlPlane?.machineType,defaultName:defaultReplicaName};if(etcd2===void 0||!("nodes"in etcd2))return[replicas2];let nodes2={path:nodesPath,noun:"etcd node",entries:etcd2.nodes??[],machineType:etcd2.machineType,defaultName:defaultNodeName};return[replicas2,nodes2]}var diskTypeFits=file=>{let type=file.spec?.etcd?.disk?.type,voters=instanceLists(file).at(-1);if(type===void 0||voters===void 0)return[];let machines=voters.entries.flatMap(instance=>(instance!==void 0&&"machineType"in instance?instance.machineType:voters.machineType)??[]),problem=diskTypeProblem(type,machines);return problem===void 0?[]:[{path:["spec","etcd","disk","type"],problem}]};function diskTypeProblem(type,machineTypes){let refusing=machineTypes.find(machine=>!disksOf(machine).includes(type));if(refusing===void 0)return;let common2=diskTypes.filter(each=>machineTypes.every(machine=>disksOf(machine).includes(each))),omit2="omit the key: each replica then gets a disk that its machine can use";return{code:"Q090",message:`Machines of type ${refusing} cannot use disks of type ${type}`,remedy:common2.length>0?`Write ${either(common2)}, or ${omit2}`:`Change the machine type, or ${omit2}`}}var nodesFitPodRange=({spec})=>{let capacity=nodeCapacity(spec?.network),sizes2=(spec?.workers??[]).map(pool2=>pool2?.autoscale?.max??pool2?.size??0),count=sizes2.reduce((sum,size)=>sum+size,spec?.controlPlane?.replicas?.length??0),largest=sizes2.reduce((most,size)=>Math.max(most,size),0);if(capacity===void 0||largest===0||count+largest<=capacity.nodes)return[];let need=count>capacity.nodes?`the file asks for up to ${count}, replicas included`:`replacing this pool needs up to ${count+largest}, old and new nodes together`,message=`The pod range ${capacity.range} holds ${capacity.nodes} nodes, and ${need}`;return[{path:["spec","workers",sizes2.indexOf(largest)],problem:{code:"Q103",message,remedy:"For a new cluster, choose a larger pod range: it cannot change later. Otherwise make the pools smaller"}}]},replicasFitKubeadm=({spec})=>{let{machineType:machineType2,replicas:replicas2=[]}=spec?.controlPlane??{};return[{type:replicas2.some(replica2=>replica2?.machineType===void 0)?machineType2:void 0,path:["machineType"]},...replicas2.map((replica2,index)=>({type:replica2?.machineType,path:["replicas",index,"machineType"]}))].flatMap(({type,path})=>{let shortfall=type===void 0?void 0:kubeadmShortfall(type);return shortfall?[{path:["spec","controlPlane",...path],problem:{code:"Q106",...shortfall}}]:[]})},limitRules=[nodesFitPodRange,replicasFitKubeadm];var remedy2="Write addons.network: flannel, or install a network plugin: as a chart, or while the first apply waits";function lacksNetwork(spec){return spec?.addons?.network==="none"&&!spec.addons.charts?.some(isNetworkChart)}var nodesHaveNetwork=({spec})=>spec?.workers===void 0||spec.workers.length===0||!lacksNetwork(spec)?[]:[{path:["spec","workers"],problem:{code:"Q088",message:"Nodes do not become ready without a pod network (CNI), and the apply waits for them",remedy:remedy2}}],metricsHaveNetwork=({spec})=>spec?.addons?.metricsServer!==!0||!lacksNetwork(spec)?[]:[{path:["spec","addons","metricsServer"],problem:{code:"Q088",message:"metrics-server does not become ready without a pod network (CNI), and the apply waits for it",remedy:remedy2}}];var table2={"cloud-controller-manager":{isWanted:({addons:addons2})=>addons2.cloudControllerManager,account:"balancer",role:"quorateLoadBalancers",rights:{addresses:"create createInternal delete deleteInternal get list use useInternal",firewalls:"create delete get update",forwardingRules:"create delete get",globalOperations:"get",healthChecks:"create delete get update useReadOnly",httpHealthChecks:"create delete get update useReadOnly",instanceGroups:"create delete get list update use",instances:"get list use",networks:"get updatePolicy use",regionBackendServices:"create delete get update use",regionOperations:"get",subnetworks:"get use",targetPools:"addInstance create delete get removeInstance use",zoneOperations:"get",zones:"list"}},"persistent-disk":{isWanted:({addons:addons2})=>addons2.persistentDisk,account:"volumes",role:"quorateVolumes",rights:{disks:"create delete get list resize setLabels update use useReadOnly",instances:"attachDisk detachDisk get",regionOperations:"get",zoneOperations:"get",zones:"list"},changesNodes:!0},"cluster-autoscaler":{isWanted:({workers:workers3})=>workers3.some(({autoscale})=>autoscale!==void 0),account:"scaler",role:"quorateAutoscaler",rights:{instanceGroupManagers:"get list update",instanceTemplates:"get",machineTypes:"get",zoneOperations:"get"}}},grants=table2;function googleAccount({name:name7,project},grantee){let id=`${name7}-${grants[grantee].account}`;return{id,email:accountEmail(id,project)}}function federationOf({name:name7}){return{pool:`cluster-${name7}`,provider:"kubernetes",issuer:"https://kubernetes.default.svc.cluster.local",audience:"sts.googleapis.com"}}var volumeLabel="quorate-volume-of";var sizeOrAutoscale=({spec})=>(spec?.workers??[]).flatMap((pool2,index)=>{if(pool2===void 0||Object.hasOwn(pool2,"size")!==Object.hasOwn(pool2,"autoscale"))return[];let message=`The pool has ${"size"in pool2?"both size and":"neither size nor"} autoscale`;return at([index],{code:"Q120",message,remedy:"Write one of them, such as size: 3 or autoscale: { min: 0, max: 9 }"})}),bounds=({spec})=>(spec?.workers??[]).flatMap((pool2,index)=>{let{min=0,max}=pool2?.autoscale??{},least=Math.max(min,pool2?.zones?.length??0);if(max===void 0||max>=least)return[];let message=`A maximum of ${max} is less than ${max<min?"the minimum":"one node for each zone"}`;return at([index,"autoscale","max"],{code:"Q121",message,remedy:`Write ${least} or more`})}),mighty=["replicas","etcd",...Object.values(grants).map(({account:account2})=>account2)],reserved3=new RegExp(`^quorate-(plan|apply)$|-(${mighty.join("|")})$`),accountOfUser=({metadata:metadata8,spec})=>(spec?.workers??[]).flatMap((pool2,index)=>{let id=pool2?.serviceAccount;if(!reserved3.test(id??"")&&id!==`${metadata8?.name}-workers`)return[];let message=`${id} is named like one of Quorate's own service accounts`;return at([index,"serviceAccount"],{code:"Q122",message,remedy:"Name an account that you have made for these nodes, or leave the key out"})});function at(path,problem){return[{path:["spec","workers",...path],problem}]}var poolRules=[sizeOrAutoscale,bounds,accountOfUser];var namesInSharedZones=file=>instanceLists(file).flatMap(({entries,path,noun})=>{let shared2=sharedZones(entries);return entries.flatMap((instance,index)=>{if(instance?.zone===void 0||"name"in instance||!shared2.has(instance.zone))return[];let message=`Several ${noun}s are in the zone ${instance.zone}, and this one has no name`,remedy3=`Give each ${noun} in this zone its own name`;return[{path:[...path,index],problem:{code:"Q044",message,remedy:remedy3}}]})}),namesAreUnique=file=>{let cluster=file.metadata?.name,taken=new Map;return cluster!==void 0&&(taken.set(`${cluster}-endpoint`,"the endpoint's address"),taken.set(`${cluster}-nat`,"the NAT's address")),instanceLists(file).flatMap(list2=>list2.entries.flatMap((instance,index)=>{let name7=instance?.name??defaultName(list2,index,file);if(name7===void 0)return[];let disk2=etcdDisk(name7),holder=taken.get(name7)??(taken.has(disk2)?`the ${list2.noun} ${quote(disk2)}`:void 0);if(taken.set(name7,`another ${list2.noun}`),taken.set(disk2,`another ${list2.noun}'s etcd disk`),holder===void 0)return[];let path=[...list2.path,index,...instance?.name===void 0?[]:["name"]],message=`The name ${quote(name7)} collides with ${holder}`;return[{path,problem:{code:"Q043",message,remedy:`Give each ${list2.noun} its own name`}}]}))};function defaultName(list2,index,{metadata:metadata8,spec}){let instance=list2.entries[index];if(!(instance?.zone===void 0||"name"in instance||metadata8?.name===void 0)&&!(sharedZones(list2.entries).has(instance.zone)||instance.zone.slice(0,-2)!==spec?.region))return list2.defaultName(metadata8.name,instance.zone)}function sharedZones(entries){let seen=new Set,shared2=new Set;for(let instance of entries)instance?.zone!==void 0&&(seen.has(instance.zone)&&shared2.add(instance.zone),seen.add(instance.zone));return shared2}function etcdDisk(instance){return`${instance}-etcd`}var unusual={"europe-west1":"bcd","us-central1":"abcf","us-east1":"bcd"};function knownZones(region){return[...unusual[region]??"abc"].map(letter=>`${region}-${letter}`)}function isMissingZone(region,zone){let known=knownZones(region);return zone.slice(0,-1)===`${region}-`&&!known.includes(zone)&&zone<(known.at(-1)??"")}var zonesInRegion=file=>{let region=file.spec?.region;if(region===void 0)return[];let found2=(zone,path)=>{let problem=zone===void 0?void 0:zoneProblem(region,zone);return problem===void 0?[]:[{path,problem}]},ofInstances=instanceLists(file).flatMap(({entries,path})=>entries.flatMap((instance,index)=>found2(instance?.zone,[...path,index,"zone"]))),ofPools=(file.spec?.workers??[]).flatMap((pool2,index)=>(pool2?.zones??[]).flatMap((zone,at2)=>found2(zone,["spec","workers",index,"zones",at2])));return[...ofInstances,...ofPools]};function zoneProblem(region,zone){return isMissingZone(region,zone)?missingZone(zone,region,knownZones(region)):zone.slice(0,-2)===region?void 0:{code:"Q024",message:`The zone ${quote(zone)} is not in the region ${region}`,remedy:`Choose a zone of ${region}, such as ${region}-b`}}function missingZone(zone,region,zones){return{code:"Q083",message:`The zone ${quote(zone)} does not exist: ${region} has ${zones.join(", ")}`,remedy:"Choose one of these zones"}}var import_yaml4=__toESM(require_dist(),1);var import_yaml2=__toESM(require_dist(),1);var import_yaml=__toESM(require_dist(),1);function pairsOf(pairs,key2){return pairs.filter(pair=>keyOf(pair)===key2)}function keyOf(pair){return(0,import_yaml.isScalar)(pair.key)?String(pair.key.value):void 0}var anchored=new WeakMap;function resolved(node3,document){return(0,import_yaml.isAlias)(node3)?(anchored.has(node3)||anchored.set(node3,node3.resolve(document)),anchored.get(node3)):node3??void 0}function startOf(node3){return node3?.range?.[0]}function plain(node3){return(0,import_yaml.isScalar)(node3)?node3.value:(0,import_yaml.isSeq)(node3)?[]:(0,import_yaml.isMap)(node3)?{}:null}function isExtension(pair){return keyOf(pair)?.startsWith("x-")===!0}var mostLines=5,marks=new Set(["","",""]);function findLookAlike(text3,document){let[first,...others]=lookAlikes(text3,document);if(first===void 0)return;let lineOf=offset2=>text3.slice(0,offset2).split(`
`).length,lines=[...new Set(others.slice(0,100).map(({offset:offset2})=>lineOf(offset2)))],named2=`${lines.slice(0,mostLines).join(", ")}${lines.length>mostLines?" and below":""}`,more=lines.length===0?"":`; there are more such characters on line ${named2}`,{offset,character,meaning}=first,code=`U+${(character.codePointAt(0)??0).toString(16).toUpperCase().padStart(4,"0")}`,{what,remedy:remedy3}=meaning;return{offset,problem:{code:"Q017",message:`The character here is ${code}, ${what}${more}`,remedy:remedy3}}}function lookAlikes(text3,document){let foreign2=/[^\0-\x7f]/gu;if(text3.search(foreign2)===-1)return[];let free2=freeText(text3,document),found2=[],offset=0;for(let lexeme of new import_yaml2.Lexer().lex(text3)){if(marks.has(lexeme))continue;let type=import_yaml2.CST.tokenType(lexeme);if(type!=="comment"&&type!=="anchor"&&type!=="alias")for(let{0:character,index}of lexeme.matchAll(foreign2)){let meaning=free2[offset+index]&&!lineBreak.test(character)?void 0:meaningOf(character);meaning!==void 0&&found2.push({offset:offset+index,character,meaning})}offset+=lexeme.length}return found2}var freeKeys=new Set(["values","requiredClaims","users","userGroups","resourceNames"]),lineBreak=/[\u0085\u2028\u2029]/,mangledSyntax=/^[\p{Z}\u200b\ufeff]|[\p{Z}\u200b\ufeff]$|^[\u2018\u201c][!-~]*[\u2019\u201d]$/u;function freeText(text3,document){let free2=new Uint8Array(text3.length);return(0,import_yaml2.visit)(document??null,{Pair:(_,pair,path)=>{if(!(!(freeKeys.has(keyOf(pair)??"")||path.length===2&&isExtension(pair))||!(0,import_yaml2.isNode)(pair.value)))return(0,import_yaml2.visit)(pair.value,{Scalar:(_2,{type,source="",range:range2})=>{range2&&!(type==="PLAIN"&&mangledSyntax.test(source))&&free2.fill(1,range2[0],range2[1])}}),import_yaml2.visit.SKIP}}),free2}function meaningOf(character){if(new RegExp("\\p{Default_Ignorable_Code_Point}","u").test(character))return{what:"which is invisible",remedy:"Delete it, or write the line again by hand"};if(/[\p{Z}\u0085]/u.test(character))return{what:"which is not an ordinary space",remedy:"Write an ordinary space instead, or delete it at the end of a line"};let plain3=asciiOf(character);if(plain3!==void 0)return{what:`which only looks like ${plain3}`,remedy:`Write ${plain3} instead`};if(/[\p{Script=Cyrillic}\p{Script=Greek}]/u.test(character))return{what:"which is not a Latin letter",remedy:"Write the Latin letter instead"}}function asciiOf(character){if(/[\p{Pd}\u2212\u2022\u2043]/u.test(character))return"-";if(/[\u2018-\u201b\u2032\u00b4]/.test(character))return"'";if(/[\p{Pi}\p{Pf}\u201e\u2033\u301d-\u301f]/u.test(character))return'"';let plain3=character.normalize("NFKC");return/^[!-~]+$/.test(plain3)?plain3:void 0}var import_yaml3=__toESM(require_dist(),1);var mostBytes=1024*1024,mostLexemes=5e4,mostDepth=32,mostAliases=100,control=/\r(?!\n)|[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u0084\u0086-\u009f\ufffe\uffff]/;function readTokens(text3){if(Buffer.byteLength(text3)>mostBytes)return refuse(0,"Q005","The file is larger than 1 MiB",smaller);let found2=control.exec(text3);if(found2!==null){let remedy3=found2[0]==="\r"?"Save the file with LF or CRLF line endings":"Remove it; a file in UTF-16 must be saved as UTF-8";return refuse(found2.index,"Q007",`Unexpected control character ${quote(found2[0])}`,remedy3)}let parser=new import_yaml3.Parser,tokens=[],lexemes=0,aliases=0,offset=0;for(let lexeme of new import_yaml3.Lexer().lex(text3)){if(++lexemes>mostLexemes)return refuse(offset,"Q005","The file has too many values",smaller);if(import_yaml3.CST.tokenType(lexeme)==="alias"&&++aliases>mostAliases)return refuse(offset,"Q008",`The file has more than ${mostAliases} aliases`,"Write the values themselves");if(tokens.push(...parser.next(lexeme)),parser.stack.length>mostDepth)return refuse(offset,"Q006","Lists and mappings are nested too deeply","Nest at most 30 levels, the values of charts included");offset=parser.offset}return tokens.push(...parser.end()),{tokens}}var smaller="Shorten the values of charts, which may have 96 KiB together, and write one cluster into each file";function refuse(offset,code,message,remedy3){return{refused:{offset,problem:{code,message,remedy:remedy3}}}}var options2={schema:"core",merge:!1,resolveKnownTags:!1,stringKeys:!0,uniqueKeys:!0,strict:!0,prettyErrors:!1,logLevel:"error"};function readDocument(text3){let read3=readTokens(text3);if("refused"in read3)return{findings:[read3.refused]};let[document,second]=withContents(new import_yaml4.Composer(options2).compose(read3.tokens)),lookAlike=findLookAlike(text3,document);if(document===void 0)return{findings:[empty],lookAlike};let unreadable=document.errors.find(({code})=>!readable.has(code));if(unreadable!==void 0)return{findings:[findingOf(unreadable,text3)],lookAlike};let findings=[...document.errors,...document.warnings].map(error2=>findingOf(error2,text3));return second!==void 0&&findings.push(severalDocuments(second)),{document,findings,lookAlike}}function withContents(documents){let found2=[];for(let document of documents)if((document.errors.length>0||!isEmpty(document))&&found2.push(document),found2.length===2)break;return found2}var readable=new Set(["DUPLICATE_KEY","NON_STRING_KEY"]),empty={offset:0,problem:{code:"Q004",message:"The file is empty",remedy:"Write a cluster, beginning with apiVersion: quorate.dev/v1"}};function isEmpty(document){let contents=document.contents;return contents===null||contents.value===null}var hiddenCauses=[[/[:\-,[] ?\{\{/,"YAML reads {{ as the start of two mappings","Put the whole template in quotes"],[/^```/,"This line is a code fence of Markdown","Remove the lines that begin with ```"]];function findingOf(error2,text3){let[offset]=error2.pos,before=text3.slice(Math.max(0,offset-200),offset),line2=before.slice(before.lastIndexOf(`
`)+1)+text3.slice(offset,offset+3),cause=error2.code==="DUPLICATE_KEY"?void 0:hiddenCauses.find(([pattern])=>pattern.test(line2)),[code,remedy3]=meanings[error2.code]??["Q001","Correct the YAML here; a mistake may begin on the line above"],message=cause?.[1]??messages[error2.code]??quoted(error2.message);return{offset,problem:{code,message,remedy:cause?.[2]??remedy3}}}var meanings={DUPLICATE_KEY:["Q002","Remove one of the two"],TAB_AS_INDENT:["Q001","Indent with spaces"],NON_STRING_KEY:["Q008","Write a plain word as key"],TAG_RESOLVE_FAILED:["Q008","Remove the tag; cluster files do not support YAML tags"],BAD_DIRECTIVE:["Q008","Remove the directive"]},messages={DUPLICATE_KEY:"This mapping has the same key twice",NON_STRING_KEY:"A key is not plain text"};function quoted(message){return quote(message.split(`
`)[0]??"").slice(1,-1)}function severalDocuments(second){return{offset:startOf(second.contents)??second.range[0],problem:{code:"Q003",message:"The file has several documents",remedy:"Write each cluster into its own file"}}}var import_yaml5=__toESM(require_dist(),1);function nearest(word2,candidates){if(word2.length>40)return;let best,bestDistance=word2.length<=4?1:2;for(let candidate of candidates.toReversed()){let distance=plain2(word2)===plain2(candidate)?0:editDistance(word2.toLowerCase(),candidate.toLowerCase());distance<=bestDistance&&distance<candidate.length-1&&(best=candidate,bestDistance=distance)}return best}function plain2(word2){return word2.toLowerCase().replace(/[-_]/g,"")}function editDistance(a,b){let rows=[Array.from({length:b.length+1},(_,j)=>j)],at2=(i,j)=>rows[i]?.[j]??0;for(let i=1;i<=a.length;i++){let row=[i];rows.push(row);for(let j=1;j<=b.length;j++){let same=a[i-1]===b[j-1],distance=Math.min(at2(i-1,j)+1,at2(i,j-1)+1,at2(i-1,j-1)+(same?0:1));i>1&&j>1&&a[i-1]===b[j-2]&&a[i-2]===b[j-1]&&(distance=Math.min(distance,at2(i-2,j-2)+1)),row.push(distance)}}return at2(a.length,b.length)}var keys=["apiVersion","kind","metadata","spec"];function findForeign(document){let{contents}=document;if(!(0,import_yaml5.isMap)(contents))return;let offset=startOf(contents)??0;if(!contents.items.some(pair=>nearest(keyOf(pair)??"",keys)!==void 0))return foreign(offset,"This file has none of a cluster's keys");let textAt=key2=>{let node3=resolved(pairsOf(contents.items,key2)[0]?.value,document);return(0,import_yaml5.isScalar)(node3)&&typeof node3.value=="string"?node3.value:void 0},[apiVersion3,kind2]=[textAt("apiVersion"),textAt("kind")];if(apiVersion3===void 0||isOurs(apiVersion3)||(kind2===void 0?pairsOf(contents.items,"spec").length>0:nearest(kind2,["Cluster"])!==void 0)&&!apiVersion3.includes("."))return;let what=kind2===void 0?"something":quote(kind2);return foreign(offset,`This file is ${what} of ${quote(apiVersion3)}, not a Quorate cluster`)}function isOurs(apiVersion3){return apiVersion3.startsWith("quorate")||nearest(apiVersion3,["quorate.dev/v1"])!==void 0}function foreign(offset,message){return{offset,problem:{code:"Q016",message,remedy:"Name only cluster files, with a pattern such as clusters/*/quorate.yaml, or move this one elsewhere"}}}var import_yaml9=__toESM(require_dist(),1);var import_yaml7=__toESM(require_dist(),1);var words=[["y Y yes Yes YES on On ON true True TRUE",!0],["n N no No NO off Off OFF false False FALSE",!1],[" ~ null Null NULL",null],[".nan .NaN .NAN",Number.NaN],[".inf .Inf .INF +.inf +.Inf +.INF",Number.POSITIVE_INFINITY],["-.inf -.Inf -.INF",Number.NEGATIVE_INFINITY]],byWord=new Map(words.flatMap(([all2,value])=>all2.split(" ").map(word2=>[word2,value]))),integer2=/^([-+]?)(0x[0-9a-f]+|0o[0-7]+|0b[01]+|0[0-7]*|[1-9][0-9]*)$/i,float=/^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)(e[-+]?[0-9]+)?$/i;function helmValue(source){let word2=byWord.get(source);if(word2!==void 0)return word2;if(!/^[-+.0-9]/.test(source)||source.startsWith(".")&&/[^0-9]_|_(?![0-9])/.test(source))return source;let digits=source.replaceAll("_",""),number5=integerOf(digits)??(float.test(digits)?Number(digits):Number.NaN);return Number.isFinite(number5)?number5:source}function helmKey(source){let value=helmValue(source);if(typeof value!="number")return String(value??source);let exact2=bigIntegerOf(source.replaceAll("_",""));return exact2===void 0?float32Text(value):String(exact2)}function integerOf(digits){let exact2=bigIntegerOf(digits);return exact2===void 0?void 0:Number(exact2)}function bigIntegerOf(digits){let[,sign,body]=integer2.exec(digits.replace(/^0b([-+])/,"$10b"))??[];if(body===void 0||body.length>100)return;let size=BigInt(body.replace(/^0(?=[0-7])/,"0o"));return sign==="-"?size<=2n**63n?-size:void 0:size<2n**(sign==="+"?63n:64n)?size:void 0}function float32Text(value){let single=Math.fround(value);if(!Number.isFinite(single))return Number.isNaN(single)?".nan":`${single<0?"-":""}.inf`;if(Object.is(single,-0))return"-0";let shortest=[1,2,3,4,5,6,7,8,9].map(precision=>Number(single.toPrecision(precision))).find(each=>Math.fround(each)===single)??single,size=Math.abs(shortest);return size===0||size>=1e-4&&size<1e6?String(shortest):shortest.toExponential().replace(/(?<=e[-+])[0-9]$/,"0$&")}var import_yaml6=__toESM(require_dist(),1);var cache=new WeakMap;function merged2(map,document){let known=cache.get(map);if(typeof known=="object")return known;cache.set(map,"resolving");let own2=new Map(map.items.map((pair,index)=>[keyOf(pair),index])),seen=new Set,[pairs,disputed,findings]=[[],new Set,new Set];for(let[index,pair]of map.items.entries()){if(!isMergeKey(pair)){pairs.push(pair);continue}let value=resolved(pair.value,document);for(let written3 of(0,import_yaml6.isSeq)(value)?value.items:[pair.value]){let source=resolved(written3,document);if(!(0,import_yaml6.isMap)(source)||cache.get(source)==="resolving"){findings.add(notMergeable(written3,source,pair));continue}let inner=merged2(source,document);for(let finding of inner.findings)findings.add(finding);for(let each of inner.disputed)disputed.add(each);for(let brought of inner.pairs){let key2=keyOf(brought),at2=own2.get(key2);at2===void 0&&!seen.has(key2)&&pairs.push(brought),at2!==void 0&&at2<index&&disputed.add(map.items[at2]),seen.add(key2)}}}let result={pairs,disputed:[...disputed],findings:[...findings]};return cache.set(map,result),result}function isMergeKey({key:key2}){return(0,import_yaml6.isScalar)(key2)&&key2.value==="<<"&&key2.type==="PLAIN"&&key2.tag===void 0}function notMergeable(written3,source,{key:key2}){let what=(0,import_yaml6.isMap)(source)?"the mapping that it is in":(0,import_yaml6.isAlias)(written3)&&source===void 0?"an alias that has no anchor before it":"something that is not a mapping";return{offset:startOf(key2)??0,problem:{code:"Q008",message:`This merge key names ${what}`,remedy:"Write <<: *name, where &name marks another mapping further up"}}}var mostSize=256*1024,mostDepth2=64,ValuesReader=class{#document;#dialect;#findings=new Map;#room=mostSize;constructor(document,dialect){this.#document=document,this.#dialect=dialect}get findings(){return[...this.#findings.values()]}read(written3,name7="",parents=[]){if(this.#room<0)return;let node3=resolved(written3,this.#document);return this.#room-=1+name7.length+((0,import_yaml7.isScalar)(node3)?String(node3.value).length:0),this.#room<0?this.#report(parents[0]??written3,tooLarge):(0,import_yaml7.isAlias)(written3)&&node3===void 0?this.#report(written3,noAnchor(written3.source)):parents.includes(node3)?this.#report(written3,circular):parents.length>mostDepth2?this.#report(written3,tooDeep):(0,import_yaml7.isSeq)(node3)?node3.items.map(item=>this.read(item,name7,[...parents,node3])):(0,import_yaml7.isMap)(node3)?this.#mapping(node3,[...parents,node3]):(0,import_yaml7.isScalar)(node3)?this.#scalar(node3,name7):null}#mapping(map,parents){let{pairs,disputed,findings}=merged2(map,this.#document);for(let finding of findings)this.#findings.set(finding,finding);for(let{key:key2}of disputed)this.#report(key2,beforeMergeKey);let variable=pairs.find(pair=>keyOf(pair)==="name")?.value,entries=pairs.map(({key:key2,value})=>{let name7=(0,import_yaml7.isScalar)(key2)?this.#key(key2):"";return[name7,this.read(value,name7==="value"&&(0,import_yaml7.isScalar)(variable)?String(variable.value):name7,parents)]});return Object.fromEntries(entries)}#key(node3){let written3=String(node3.value);mangled.test(written3)&&this.#report(node3,notForHelm);let key2=this.#dialect==="helm"&&node3.type==="PLAIN"&&!node3.tag?helmKey(written3):written3;if(key2===written3)return key2;let message=`Helm and Quorate read the key ${bare(written3)} as ${quote(key2)}`;return this.#report(node3,{code:"Q118",message,remedy:`Write ${quote(key2)} or ${quote(written3)}, in quotes`}),key2}#scalar(node3,name7){let source=node3.source??"",value=(node3.tag===void 0?node3.type==="PLAIN":typeof node3.value!="string")&&this.#dialect==="helm"?helmValue(source):node3.value;if(typeof value=="number"&&!(Math.abs(value)<=Number.MAX_SAFE_INTEGER))return this.#report(node3,inexact);if(typeof value=="string"&&mangled.test(value))return this.#report(node3,notForHelm);let losesText=typeof value=="number"&&/^[0-9]+(\.[0-9]*0|e[0-9]+)$|^0[0-9]+$/.test(source);return(value!==node3.value||losesText)&&this.#report(node3,isSecretName(name7)?unquoted:ambiguous(source,value)),value}#report(node3,problem){this.#findings.set(node3,{offset:startOf(node3)??0,problem})}},mangled=/[\u007f-\u009f\ufffe\uffff\p{Cs}]| [\u2028\u2029]|[\u2028\u2029] /u;function bare(text3){return quote(text3).slice(1,-1)}function ambiguous(source,value){let message=`Helm and Quorate read ${bare(source)} as ${quote(value)}`,other=typeof value=="string"?"a plain number":quote(value);return{code:"Q118",message,remedy:`Write ${other}, or ${quote(source)} in quotes. ${kept}`}}function noAnchor(name7){return{code:"Q001",message:`The alias *${quote(name7)} has no anchor before it`,remedy:"Write the value itself"}}var kept="If the chart is installed already, its value does not change until you do",unquoted={code:"Q118",message:"Helm does not read this as text",remedy:"Put it in quotes"},inexact={code:"Q012",message:"JSON cannot hold this number exactly",remedy:"Put it in quotes"},circular={code:"Q008",message:"This alias contains itself",remedy:"Write the value itself"},tooDeep={code:"Q006",message:`With their aliases, the values are nested more than ${mostDepth2} levels deep`,remedy:"Nest fewer aliases"},tooLarge={code:"Q113",message:"The values are far larger than the 96 KiB that a replica's metadata has for all charts. An alias counts in full",remedy:"Write only the values that differ from the chart's defaults"},beforeMergeKey={code:"Q008",message:"The merge key (<<) below brings this key, too. Helm lets the merged value win, other YAML readers this one",remedy:"Move the << line above this key to keep this value, or remove this key to get the merged one"},notForHelm={code:"Q007",message:"This text has a control character that would not reach Helm unchanged",remedy:"Remove the character, or encode the text as base64 if the chart takes that"};function leafProblem(schema17,written3){let issue2=firstIssue(schema17,written3.value);if(issue2===void 0)return;if(issue2.code==="custom")return problemOf(issue2);let{value}=written3;return issue2.code!=="invalid_value"||!isScalar5(value)||typeof value!=typeof issue2.values[0]?wrongType(schema17,written3):refusals.get(schema17)?.refuse(value)??notAllowed(value,issue2.values.map(String))}function notAllowed(value,allowed){let meant=nearest(String(value),allowed);return{code:"Q013",message:`${quote(value)} is not ${either(allowed)}`,remedy:meant===void 0?`Write ${either(allowed)}`:`Did you mean ${meant}?`}}function missingKey(remedy3){return{code:"Q011",message:"The key is missing",remedy:remedy3}}function notOfType(value,expected,remedy3){return{code:"Q012",message:`${subject(value)}, but this key needs ${expected}`,remedy:remedy3}}function wrongType(schema17,{value,source}){let expected=expectedType(schema17);return notOfType(value,expected,typeRemedies.get(schema17)?.remedy(value)??remedyFor(schema17,expected,value,source))}function remedyFor(schema17,expected,value,source){if(value===null)return`Write ${expected}, or remove the key if it has a default`;if(expected==="text"&&isScalar5(value)){let issue2=firstIssue(schema17,source);if(issue2===void 0)return`Put it in quotes: "${source}"`;if(issue2.code==="custom")return problemOf(issue2).remedy}return expected==="a whole number"&&/^[0-9]{1,9}$/.test(String(value))?`Write ${value} without quotes`:`Write ${expected}`}function firstIssue(schema17,value){return schema17.safeParse(value).error?.issues[0]}function problemOf(issue2){return issue2.params}function isScalar5(value){return typeof value=="string"||typeof value=="number"||typeof value=="boolean"}function subject(value){if(value===null)return"There is no value";if(!isScalar5(value))return`The value is ${quote(value)}`;let names={string:"text",number:"a number",boolean:"a boolean"};return`${quote(value)} is ${names[typeof value]}`}function expectedType(schema17){let{def}=schema17,literal3=def.type==="literal"?def.values[0]:void 0;return def.type==="boolean"||typeof literal3=="boolean"?"true or false":def.type==="number"?"a whole number":"text"}function kindsOf(union2){return union2.options.map(schema17=>{let field=schema17.shape[union2.def.discriminator];return{name:String(unwrapped(field).value),schema:schema17,usual:field.safeParse(void 0).success}})}function unwrapped(schema17){return schema17 instanceof ZodOptional||schema17 instanceof ZodDefault||schema17 instanceof ZodPrefault?unwrapped(schema17.unwrap()):schema17}var import_yaml8=__toESM(require_dist(),1);var spellings=[{key:"size",others:"replicas count nodes nodeCount numNodes initialNodeCount desiredCapacity desiredSize targetSize"},{key:"autoscale",others:"min max minSize maxSize minCount maxCount minNodes maxNodes minNodeCount maxNodeCount minReplicas maxReplicas autoscaling",write:"autoscale: { min: 1, max: 9 }, with your numbers"},{key:"min",others:"minSize minCount minNodes minNodeCount minReplicas totalMinNodeCount"},{key:"max",others:"maxSize maxCount maxNodes maxNodeCount maxReplicas totalMaxNodeCount"},{key:"spot",others:"preemptible"},{key:"spot",others:"provisioningModel gcpProvisioningModel capacityType",write:"spot: true for Spot VMs"},{key:"labels",others:"nodeLabels kubernetesLabels"},{key:"taints",others:"nodeTaints registerWithTaints"},{key:"machineType",others:"instanceType vmSize flavor"},{key:"diskSizeGb",others:"diskSize rootVolumeSize rootDeviceSize volumeSize bootDiskSize bootDiskSizeGb"},{key:"zones",others:"nodeLocations locations availabilityZones failureDomains"},{key:"zone",others:"location availabilityZone failureDomain"},{key:"replicas",others:"count size",write:"replicas, a list with one entry for each: - zone: europe-west1-b"},{key:"workers",others:"nodePools pools workerPools nodeGroups instanceGroups machineDeployments machinePools"},{key:"controlPlane",others:"master masters"},{key:"kubernetesVersion",others:"version k8sVersion kubeVersion minMasterVersion"},{key:"project",others:"projectId"},{key:"network",others:"networking clusterNetwork"},{key:"subnetwork",others:"subnet"},{key:"podCidr",others:"pods podSubnet podNetworkCidr clusterCidr clusterIpv4Cidr"},{key:"serviceCidr",others:"services serviceSubnet serviceClusterIpRange servicesIpv4Cidr"},{key:"allowedCidrs",others:"authorizedNetworks masterAuthorizedNetworks kubernetesApiAccess sourceRanges"},{key:"apiServer",others:"kubeApiServer"},{key:"extraArgs",others:"args flags"},{key:"url",others:"issuer issuerUrl oidcIssuerUrl"},{key:"audiences",others:"clientId oidcClientId",write:"audiences: [CLIENT-ID]"},{key:"digest",others:"sha256 checksum"},{key:"chart",others:"repo repoUrl repository",write:"the repository into chart: https://HOST/PATH/NAME"},{key:"version",others:"targetRevision chartVersion"},{key:"namespace",others:"targetNamespace"},{key:"values",others:"valuesInline valuesObject"},{key:"values",others:"set valuesFile valuesFiles valuesContent",write:"the values as a mapping below values"}];function foreignSpelling(written3,keys2){let word2=written3.toLowerCase().replace(/[-_]/g,"");return spellings.find(({key:key2,others})=>keys2.includes(key2)&&others.toLowerCase().split(" ").includes(word2))}function judgeKeys(pairs,schema17,root,choice){let keys2=Object.keys(schema17.shape),foreseen=pairs.flatMap(pair=>{let key2=keyOf(pair)??"",problem=keys2.includes(key2)?void 0:keyOfOtherKind(key2,choice)??plannedKey(key2,schema17);return problem===void 0?[]:[[pair,problem]]}),judged=new Set(foreseen.map(([pair])=>pair)),others=pairs.filter(pair=>!judged.has(pair)),meant=meantKeys(others,keys2),unknown3=others.flatMap(pair=>{let key2=keyOf(pair);return key2===void 0||keys2.includes(key2)?[]:[[pair,unknownKey(pair,keys2,meant.get(pair),root)]]});return{meant:new Map([...meant].map(([pair,key2])=>[key2,pair])),problems:[...foreseen,...unknown3]}}function meantKeys(pairs,keys2){let written3=new Set(pairs.map(keyOf)),missing=keys2.filter(key2=>!written3.has(key2)),meant=new Map;for(let pair of pairs){let key2=keyOf(pair);if(key2===void 0||keys2.includes(key2))continue;let foreign2=foreignSpelling(key2,keys2),candidate=foreign2===void 0?nearest(key2,missing):missing.find(each=>each===foreign2.key&&!foreign2.write);candidate!==void 0&&(meant.set(pair,candidate),missing=missing.filter(other=>other!==candidate))}return meant}function plannedKey(key2,mapping){let planned2=Object.entries(plannedKeys.get(mapping)??{}).find(([name7])=>name7===key2);return planned2&&{code:"Q014",message:`The key ${key2} is not implemented yet`,remedy:planned2[1]}}function keyOfOtherKind(key2,choice){let{discriminator,kinds:kinds3}=choice??{discriminator:"",kinds:[]},names=kinds3.filter(({schema:schema17})=>Object.hasOwn(schema17.shape,key2)).map(({name:name7})=>name7);if(names.length!==0)return{code:"Q010",message:`Unknown key ${quote(key2)} for this kind`,remedy:`Remove it, or write ${discriminator}: ${either(names)}, which has this key`}}function unknownKey(pair,keys2,meant,root){let key2=keyOf(pair)??"",message=`Unknown key ${quote(key2)}`,foreign2=foreignSpelling(key2,keys2);if(foreign2!==void 0)return{code:"Q010",message,remedy:`Write ${foreign2.write??`${foreign2.key} instead`}`};let near=meant??nearest(key2,keys2),anchor2=(0,import_yaml8.isNode)(pair.value)&&!(0,import_yaml8.isAlias)(pair.value)?pair.value.anchor:void 0,homes=near===void 0?homesOf(key2,root):[];return{code:"Q010",message,remedy:near!==void 0?`Did you mean ${near}?`:withAnchor(anchor2)??elsewhere(homes,keys2)}}function withAnchor(anchor2){return anchor2===void 0?void 0:`To keep the anchor &${quote(anchor2).slice(1,-1)}, put it under a top-level key that begins with x-, above spec`}function elsewhere(homes,keys2){return homes.length===1||homes.length===2?`Move it to ${either(homes.map(home=>home||"the top level"))}, or remove it`:`Remove it; the keys here are ${keys2.join(", ")}`}function homesOf(key2,field,path=[]){let schema17=unwrapped(field);return schema17 instanceof ZodDiscriminatedUnion?[...new Set(kindsOf(schema17).flatMap(kind2=>homesOf(key2,kind2.schema,path)))]:schema17 instanceof ZodObject?Object.entries(schema17.shape).flatMap(([name7,field2])=>[...name7===key2?[path.join(".")]:[],...homesOf(key2,field2,[...path,name7])]):[]}function readShape(schema17,document,dialect="helm"){let reader={document,root:schema17,findings:[],values:new ValuesReader(document,dialect)};return{draft:read(reader,schema17,{node:document.contents,offset:startOf(document.contents)??0,path:""}),findings:[...new Set([...reader.findings,...reader.values.findings])]}}function report(reader,place,problem){let message=place.path===""?problem.message:`${place.path}: ${problem.message}`;reader.findings.push({offset:place.offset,problem:{...problem,message}})}function read(reader,schema17,place){if(schema17 instanceof ZodOptional||schema17 instanceof ZodDefault||schema17 instanceof ZodPrefault){let inner=schema17.unwrap();return place.node!==void 0?read(reader,inner,{...place,optional:!0}):schema17 instanceof ZodDefault?schema17.def.defaultValue:schema17 instanceof ZodPrefault?read(reader,inner,place):void 0}let node3=resolved(place.node,reader.document);if((0,import_yaml9.isAlias)(place.node)&&node3===void 0)return report(reader,place,noAnchor(place.node.source));let here={...place,node:node3};return schema17 instanceof ZodObject?readObject(reader,schema17,here):schema17 instanceof ZodArray?readArray(reader,schema17.element,here):schema17 instanceof ZodDiscriminatedUnion?readUnion(reader,schema17,here):schema17 instanceof ZodRecord?readRecord(reader,schema17.valueType,here):readLeaf(reader,schema17,here)}function readObject(reader,schema17,place,choice){let pairs=pairsAt(reader,place);if(pairs===void 0)return;let judged=place.path===""?pairs.filter(pair=>!isExtension(pair)):pairs,{meant,problems}=judgeKeys(judged,schema17,reader.root,choice);for(let[pair,problem]of problems)report(reader,{...place,offset:startOf(pair.key)??place.offset},problem);let draft={};for(let[key2,field]of Object.entries(schema17.shape)){let pair=pairsOf(pairs,key2)[0]??meant.get(key2),value=(key2===choice?.discriminator?choice.meant:void 0)??readField(reader,field,pair,{...place,path:join(place.path,key2)});(pair!==void 0||value!==void 0)&&(draft[key2]=value)}return draft}function readField(reader,schema17,pair,parent){if(pair!==void 0){let offset=startOf(pair.value)??startOf(pair.key)??parent.offset;return read(reader,schema17,{path:parent.path,node:pair.value??null,offset})}return schema17.safeParse(void 0).success?read(reader,schema17,{...parent,node:void 0}):report(reader,parent,missingKey(`Add ${parent.path} to the file`))}function readArray(reader,element,place){return(0,import_yaml9.isSeq)(place.node)?place.node.items.map((node3,index)=>{let offset=startOf(node3)??place.offset;return read(reader,element,{node:node3??null,offset,path:`${place.path}[${index}]`})}):wrongType2(reader,place,"a list","Write a list, each entry after a hyphen")}function readRecord(reader,value,place){if(value instanceof ZodUnknown&&(0,import_yaml9.isMap)(place.node))return reader.values.read(place.node);let entries=pairsAt(reader,place)?.map(pair=>{let key2=String(plain(pair.key));return[key2,readField(reader,value,pair,{...place,path:join(place.path,key2)})]});return entries&&Object.fromEntries(entries)}function readUnion(reader,union2,place){let pairs=pairsAt(reader,place);if(pairs===void 0)return;let{discriminator}=union2.def,kinds3=kindsOf(union2),names=kinds3.map(({name:name7})=>name7),readAs=({schema:schema17},meant2)=>readObject(reader,schema17,place,{discriminator,kinds:kinds3,meant:meant2}),path=join(place.path,discriminator),pair=pairsOf(pairs,discriminator)[0];if(pair===void 0){let usual=kinds3.find(kind3=>kind3.usual);return usual!==void 0?readAs(usual):report(reader,{...place,path},missingKey(`Write ${discriminator}: ${either(names)}`))}let node3=resolved(pair.value,reader.document),value=(0,import_yaml9.isScalar)(node3)?node3.value:void 0,at2={node:node3,offset:startOf(pair.value)??place.offset,path};if(typeof value!="string")return wrongType2(reader,at2,"text",`Write ${either(names)}`);let named2=name7=>kinds3.find(kind3=>kind3.name===name7),kind2=named2(value);if(kind2!==void 0)return readAs(kind2);let refused2=refusals.get(union2)?.refuse(value);report(reader,at2,refused2??notAllowed(value,names));let meant=refused2===void 0?named2(nearest(value,names)):void 0;return meant&&readAs(meant,meant.name)}function readLeaf(reader,schema17,place){let value=plain(place.node),source=(0,import_yaml9.isScalar)(place.node)?String(place.node.source??place.node.value):"",problem=leafProblem(schema17,{value,source});return problem===void 0?value:report(reader,place,problem)}function pairsAt(reader,place){if(place.node===void 0)return[];if(!(0,import_yaml9.isMap)(place.node)){let remedy3=`Write a mapping of keys to values${place.optional?", or remove the key":""}`;return wrongType2(reader,place,"a mapping",remedy3)}let{pairs,findings}=merged2(place.node,reader.document);for(let finding of findings)reader.findings.push(finding);return pairs}function wrongType2(reader,place,expected,remedy3){return report(reader,place,notOfType(plain(place.node),expected,remedy3))}function join(path,key2){return path===""?key2:`${path}.${key2}`}var import_yaml10=__toESM(require_dist(),1);function locator(text3,file){let lines=new import_yaml10.LineCounter;lines.addNewLine(0);for(let at2=text3.indexOf(`
`);at2!==-1;at2=text3.indexOf(`
`,at2+1))lines.addNewLine(at2+1);let end=text3.trimEnd().length;return offset=>{let{line:line2,col}=lines.linePos(Math.max(0,Math.min(offset,end)));return{file,line:line2,column:col}}}function sourceOf(file,locate,read3=()=>{}){return{file,positionOf:path=>{let document=read3();return locate(document===void 0?0:offsetIn(document,path))}}}function offsetIn(document,path){let offset=startOf(document.contents)??0,node3=resolved(document.contents,document);for(let part2 of path){let value=childOf(node3,part2,document);if(value===void 0)break;offset=startOf(value)??offset,node3=resolved(value,document)}return offset}function childOf(node3,part2,document){return(0,import_yaml10.isMap)(node3)?pairsOf(merged2(node3,document).pairs,String(part2))[0]?.value??void 0:(0,import_yaml10.isSeq)(node3)&&typeof part2=="number"?node3.items[part2]:void 0}var rules=[zonesInRegion,namesInSharedZones,namesAreUnique,diskTypeFits,...poolRules,...limitRules,nodesHaveNetwork,metricsHaveNetwork,file=>{let etcd2=file.spec?.etcd,votes=etcd2?.topology!=="external"&&!(etcd2!==void 0&&"nodes"in etcd2);return inSection("controlPlane",replicaRules[votes?"stacked":"external"])(file)},inSection("controlPlane",controlPlane.rules),inSection("etcd",etcd.rules),inSection("workers",workers.rules),inSection("network",network.rules),inSection("endpoint",endpoint.rules),chartRules];function parseClusterFile(text3,file){let visible=text3.replace(/^\uFEFF/,""),locate=locator(visible,file),{document,findings,lookAlike}=readDocument(visible),source=sourceOf(file,locate,()=>readDocument(visible).document),cause=(document&&findForeign(document))??lookAlike;if(cause!==void 0)return{diagnostics:[diagnose(cause.problem,locate(cause.offset))],source};let shape=document===void 0?void 0:readShape(clusterFile,document),here=sourceOf(file,locate,()=>document),draft=shape?.draft,violations=draft===void 0?[]:rules.flatMap(rule2=>rule2(draft)),diagnostics=[...[...findings,...shape?.findings??[]].map(({offset,problem})=>diagnose(problem,locate(offset))),...violations.map(({path,problem})=>diagnose(problem,here.positionOf(path)))].toSorted(inFileOrder);if(document===void 0||draft===void 0||hasErrors(diagnostics))return{diagnostics,source};let spec=clusterSpec.parse(draft);if(!diagnostics.some(({code})=>code==="Q118"))return{spec,diagnostics,source};let charts2=readShape(clusterFile,document,"yaml-1.2").draft?.spec?.addons?.charts??[];return{spec:{...spec,yaml12Values:charts2.map(chart2=>chart2?.values)},diagnostics,source}}function inFileOrder(a,b){return(a.position?.line??0)-(b.position?.line??0)||(a.position?.column??0)-(b.position?.column??0)||a.code.localeCompare(b.code,"en")}var import_package=__toESM(require("cdktf/package.json"),1),import_compute_address=require("@cdktf/provider-google/lib/compute-address/index.js"),import_compute_disk=require("@cdktf/provider-google/lib/compute-disk/index.js"),import_compute_firewall=require("@cdktf/provider-google/lib/compute-firewall/index.js"),import_compute_forwarding_rule=require("@cdktf/provider-google/lib/compute-forwarding-rule/index.js"),import_compute_instance=require("@cdktf/provider-google/lib/compute-instance/index.js"),import_compute_instance_group=require("@cdktf/provider-google/lib/compute-instance-group/index.js"),import_compute_instance_group_manager=require("@cdktf/provider-google/lib/compute-instance-group-manager/index.js"),import_compute_instance_group_membership=require("@cdktf/provider-google/lib/compute-instance-group-membership/index.js"),import_compute_instance_iam_member=require("@cdktf/provider-google/lib/compute-instance-iam-member/index.js"),import_compute_instance_template=require("@cdktf/provider-google/lib/compute-instance-template/index.js"),import_compute_region_backend_service=require("@cdktf/provider-google/lib/compute-region-backend-service/index.js"),import_compute_region_health_check=require("@cdktf/provider-google/lib/compute-region-health-check/index.js"),import_compute_router=require("@cdktf/provider-google/lib/compute-router/index.js"),import_compute_router_nat=require("@cdktf/provider-google/lib/compute-router-nat/index.js"),import_compute_subnetwork_iam_member=require("@cdktf/provider-google/lib/compute-subnetwork-iam-member/index.js"),import_project_iam_member=require("@cdktf/provider-google/lib/project-iam-member/index.js"),import_provider=require("@cdktf/provider-google/lib/provider/index.js"),import_secret_manager_secret=require("@cdktf/provider-google/lib/secret-manager-secret/index.js"),import_secret_manager_secret_iam_member=require("@cdktf/provider-google/lib/secret-manager-secret-iam-member/index.js"),import_service_account=require("@cdktf/provider-google/lib/service-account/index.js"),import_cdktf=require("cdktf"),import_constructs=require("constructs"),{version:cdktfVersion}=import_package.default;var resourceType={address:"google_compute_address",disk:"google_compute_disk",firewall:"google_compute_firewall",forwardingRule:"google_compute_forwarding_rule",instance:"google_compute_instance",template:"google_compute_instance_template",instanceIamMember:"google_compute_instance_iam_member",group:"google_compute_instance_group",groupManager:"google_compute_instance_group_manager",membership:"google_compute_instance_group_membership",backendService:"google_compute_region_backend_service",healthCheck:"google_compute_region_health_check",router:"google_compute_router",routerNat:"google_compute_router_nat",projectIamMember:"google_project_iam_member",secret:"google_secret_manager_secret",secretIamMember:"google_secret_manager_secret_iam_member",serviceAccount:"google_service_account",subnetworkIamMember:"google_compute_subnetwork_iam_member"},secrets=["ca","service-account","encryption"],etcdSecrets=["etcdca","etcdclientca"],logicalId={endpoint:"endpoint",internalEndpoint:"endpoint_internal",nat:"nat",api:"api",apiInternal:"api_internal",etcdPeers:"etcd_peers",etcdClients:"etcd_clients",kubelet:"kubelet",nodes:"nodes",denyOthers:"deny_others",ssh:"ssh_iap",serviceAccount:"replicas",etcdServiceAccount:"etcd_nodes",workers:"workers",workersHealth:"workers_health",caCertificate:"ca_certificate",caCertificateReader:"ca_certificate_reader",caCertificateReaderAs:account2=>`ca_certificate_reader_${account2}`,caCertificateWriter:"ca_certificate_writer",caCertificateViewer:"ca_certificate_viewer",logWriter:"replicas_log_writer",metricWriter:"replicas_metric_writer",replica:name7=>`replica_${name7}`,etcd:name7=>`etcd_${name7}`,group:zone=>`zone_${zone}`,pool:name7=>`pool_${name7}`,poolIn:(name7,zone)=>`pool_${name7}_${zone}`,startupScript:hash=>`startup_script_${hash}`,secret:secret=>secret.replaceAll("-","_"),secretReader:secret=>`${secret.replaceAll("-","_")}_reader`,secretWriter:secret=>`${secret.replaceAll("-","_")}_writer`};function groupName(pool2,zone){return`${pool2}-${zone.slice(-1)}`}var gceName={endpoint:cluster=>`${cluster}-endpoint`,internalEndpoint:cluster=>`${cluster}-endpoint-internal`,nat:cluster=>`${cluster}-nat`,api:cluster=>`${cluster}-api`,apiInternal:cluster=>`${cluster}-api-internal`,etcdPeers:cluster=>`${cluster}-etcd-peers`,etcdClients:cluster=>`${cluster}-etcd-clients`,kubelet:cluster=>`${cluster}-kubelet`,nodes:cluster=>`${cluster}-nodes`,denyOthers:cluster=>`${cluster}-deny-others`,ssh:cluster=>`${cluster}-ssh-iap`,replicaTag:cluster=>`${cluster}-replica`,etcdNodeTag:cluster=>`${cluster}-etcd-node`,serviceAccount:cluster=>`${cluster}-replicas`,etcdServiceAccount:cluster=>`${cluster}-etcd`,workers:cluster=>`${cluster}-workers`,workersHealth:cluster=>`${cluster}-workers-health`,workerTag:cluster=>`${cluster}-worker`,caCertificate:cluster=>`${cluster}-cacertificate`,group:(cluster,zone)=>`${cluster}-${zone}`,pool:(cluster,pool2)=>`${cluster}-${pool2}`,poolIn:(cluster,pool2,zone)=>`${cluster}-${groupName(pool2,zone)}`,etcdDisk:replica2=>`${replica2}-etcd`,secret:(cluster,secret)=>`${cluster}-${secret}`},addressDescription={endpoint:cluster=>`Endpoint of cluster ${cluster}`,internalEndpoint:cluster=>`Internal endpoint of cluster ${cluster}`,nat:cluster=>`NAT of cluster ${cluster}`,replica:(cluster,replica2)=>`Replica ${replica2} of cluster ${cluster}`,etcdNode:(cluster,node3)=>`etcd node ${node3} of cluster ${cluster}`},addressMover={id:"quorateAddressMover",permissions:["compute.instances.get","compute.instances.updateNetworkInterface"]},metadataKey={cluster:"quorate-cluster",members:"quorate-members",role:"quorate-role",kubernetesVersion:"quorate-kubernetes-version",etcdVersion:"quorate-etcd-version",etcdServers:"quorate-etcd-servers",apiServer:"quorate-api-server",pool:"quorate-pool",serviceAccount:"quorate-service-account",kubeEnv:"kube-env",labels:"quorate-node-labels",taints:"quorate-node-taints",healthPort:"quorate-health-check",addOns:"quorate-addons",charts:"quorate-charts",image:"quorate-image",osLogin:"enable-oslogin",dns:"VmDnsSetting",startupScript:"startup-script",markedForReplacement:"quorate-renew",internalAddress:"quorate-internal-address",closed:"quorate-closed"},handoverLabel="quorate-handover";function sorted(values){return[...new Set(values)].sort()}var replicas={instance:"replica",noun:"replica",votes:!0,serves:!0,id:logicalId.replica,of:topology=>topology.replicas,with:(topology,instances)=>({...topology,replicas:byName2(instances)}),hasLeft:({etcdNode})=>etcdNode!==!0},etcdNodes={instance:"etcd-node",noun:"etcd node",votes:!0,serves:!1,id:logicalId.etcd,of:topology=>topology.etcdNodes??[],with:(topology,instances)=>({...topology,etcdNodes:byName2(instances)}),hasLeft:({etcdNode})=>etcdNode===!0},stacked2=[replicas],external3=[etcdNodes,{...replicas,votes:!1}];function fleetsOf({etcdNodes:etcdNodes2}){return etcdNodes2===void 0?stacked2:external3}function voting(topology){return only(fleetsOf(topology).find(fleet=>fleet.votes))}function serving(topology){return only(fleetsOf(topology).find(fleet=>fleet.serves))}function enrolled(topology,fleet){return fleet.votes?topology.members:fleet.of(topology).map(({name:name7})=>name7).filter(name7=>!topology.remove.includes(name7))}function byName2(all2){return[...all2].sort((a,b)=>a.name<b.name?-1:1)}function fleetOfOrphan(topology,orphan){return fleetsOf(topology).find(fleet=>fleet.hasLeft(orphan))??voting(topology)}function instancesOf(topology){return fleetsOf(topology).flatMap(fleet=>fleet.of(topology).map(instance=>({fleet,instance})))}function only(fleet){if(fleet===void 0)throw new Error("a cluster has a fleet that votes and one that serves");return fleet}function baseName(link){return link.slice(link.lastIndexOf("/")+1)}var written=object({name:string2(),endpoint:endpoint.metadata,...network.metadata.shape});function printClusterMetadata({name:name7,network:network2,endpoint:endpoint2},address){return JSON.stringify(written.parse({...network2,name:name7,endpoint:{...endpoint2,address}}))}var earlier={[metadataKey.etcdVersion]:"3.6.16",[metadataKey.osLogin]:"",[metadataKey.dns]:""};function withoutKeys(metadata8,lacks){let left={...metadata8};for(let path of lacks){let[key2="",...within]=path.split(".");within.length===0?delete left[key2]:left[key2]=JSON.stringify(withoutPath(JSON.parse(left[key2]??"{}"),within))}return left}function withoutPath(value,[key2="",...rest]){if(!isRecord(value))return value;let{[key2]:item,...others}=value;return rest.length===0?others:{...value,[key2]:withoutPath(item,rest)}}function isRecord(value){return typeof value=="object"&&value!==null&&!Array.isArray(value)}function printMembers({members:members2,remove,draining},replicas2){return JSON.stringify({members:members2,remove,replicas:replicas2,draining})}function identify(logicalId2,resource){return resource.overrideLogicalId(logicalId2),resource}function literal2(text3){return text3.replace(/[$%](?=\{)/g,sign=>sign+sign)}function reserveAddress(scope,id,config2){let{preventDestroy=!1,...address}=config2;return new import_compute_address.ComputeAddress(scope,id,{...address,lifecycle:{preventDestroy,ignoreChanges:["description"]}})}var stopsForMaintenance={onHostMaintenance:"TERMINATE",provisioningModel:"STANDARD"};var sorts={replica:{tag:gceName.replicaTag,label:"quorate-replica",describe:addressDescription.replica,account:({serviceAccount})=>serviceAccount,role:role2=>role2,serving:(endpoint2,{name:name7,etcdServers,apiServer:apiServer2,addOns:addOns2,charts:charts2,lacks=[]})=>({accessConfig:endpoint2.accessConfig(name7),metadata:{...etcdServers&&{[metadataKey.etcdServers]:JSON.stringify(etcdServers)},...apiServer2===void 0?{}:{[metadataKey.apiServer]:literal2(apiServer2)},...addOns2===void 0?{}:{[metadataKey.addOns]:literal2(addOns2)},...charts2===void 0?{}:{[metadataKey.charts]:literal2(charts2)},...endpoint2.metadata?.(name7)},canIpForward:!lacks.includes("can_ip_forward"),ignoreChanges:endpoint2.changedByReplicas??[]})},"etcd-node":{tag:gceName.etcdNodeTag,label:"quorate-etcd-node",describe:addressDescription.etcdNode,account:({etcdNodes:etcdNodes2,serviceAccount})=>etcdNodes2??serviceAccount,role:role2=>`etcd-${role2}`,serving:()=>({accessConfig:[],metadata:{},canIpForward:!1,ignoreChanges:[]})}},ClusterInstance=class extends import_constructs.Construct{name;zone;instance;constructor(scope,fleet,props){let{topology,instance,endpoint:endpoint2,identity,startupScript:startupScript2,dependsOn}=props;super(scope,instance.name);let{settings:settings3}=topology,sort=sorts[fleet.instance],apart=fleetsOf(topology).length>1;this.name=instance.name,this.zone=instance.zone;let labels5={"quorate-cluster":settings3.name,[sort.label]:instance.name},internal2=internalAddress(this,topology,fleet,instance.name),disk2=instance.etcdDisk&&dataDisk(this,topology,fleet,{...instance,disk:instance.etcdDisk},identity);disk2!==void 0&&(disk2.lifecycle={preventDestroy:instance.deletionProtection});let{accessConfig,canIpForward,ignoreChanges,...served}=sort.serving(endpoint2,instance),metadata8={"block-project-ssh-keys":"TRUE","enable-guest-attributes":"TRUE",[metadataKey.osLogin]:"TRUE",[metadataKey.dns]:"ZonalOnly",[metadataKey.cluster]:printClusterMetadata(settings3,endpoint2.address),[metadataKey.members]:printMembers(topology,apart?enrolled(topology,serving(topology)):void 0),[metadataKey.role]:sort.role(instance.role),[metadataKey.kubernetesVersion]:instance.kubernetesVersion,...instance.etcdVersion&&{[metadataKey.etcdVersion]:instance.etcdVersion},[metadataKey.image]:instance.image,[metadataKey.startupScript]:startupScript2,...instance.markedForReplacement===!0?{[metadataKey.markedForReplacement]:"true"}:{},...served.metadata};this.instance=identify(fleet.id(instance.name),new import_compute_instance.ComputeInstance(this,"instance",{name:instance.name,zone:instance.zone,machineType:instance.machineType,tags:[sort.tag(settings3.name)],labels:labels5,allowStoppingForUpdate:!0,...canIpForward?{canIpForward}:{},desiredStatus:instance.running?"RUNNING":"TERMINATED",deletionProtection:instance.deletionProtection,bootDisk:{autoDelete:!0,initializeParams:{image:instance.image,type:instance.bootDisk.type,size:instance.bootDisk.sizeGb}},...disk2&&{attachedDisk:[{source:disk2.selfLink,deviceName:"etcd",mode:"READ_WRITE"}]},networkInterface:[{network:settings3.network.name,subnetwork:settings3.network.subnetwork,networkIp:internal2.address,...accessConfig.length>0?{accessConfig}:{}}],serviceAccount:{email:sort.account(identity).email,scopes:["cloud-platform"]},...hasGpus(instance.machineType)&&{scheduling:stopsForMaintenance},shieldedInstanceConfig:{enableSecureBoot:!0,enableVtpm:!0,enableIntegrityMonitoring:!0},metadata:withoutKeys(metadata8,instance.lacks??[]),lifecycle:{ignoreChanges:["boot_disk[0].initialize_params[0].image",...ignoreChanges]},dependsOn}))}},OrphanParts=class extends import_constructs.Construct{constructor(scope,topology,orphan,identity){super(scope,`${orphan.name}-orphan`);let fleet=fleetOfOrphan(topology,orphan);orphan.address&&internalAddress(this,topology,fleet,orphan.name);let{name:name7,etcdDisk:disk2}=orphan;disk2&&dataDisk(this,topology,fleet,{name:name7,zone:disk2.zone,disk:disk2},identity)}};function internalAddress(scope,{settings:settings3},fleet,name7){let{describe:describe2,label:label3}=sorts[fleet.instance];return identify(fleet.id(name7),reserveAddress(scope,"address",{name:name7,description:describe2(settings3.name,name7),region:settings3.region,addressType:"INTERNAL",subnetwork:settings3.network.subnetwork,labels:{"quorate-cluster":settings3.name,[label3]:name7}}))}function dataDisk(scope,{settings:settings3,secretAccess},fleet,{name:name7,zone,disk:disk2},identity){return identify(logicalId.etcd(name7),new import_compute_disk.ComputeDisk(scope,"etcd-disk",{name:gceName.etcdDisk(name7),zone,type:disk2.type,size:disk2.sizeGb,labels:{"quorate-cluster":settings3.name,[sorts[fleet.instance].label]:name7,...secretAccess==="handover"&&{[handoverLabel]:"pending"}},dependsOn:identity.writers}))}var heldByReplicas={external:!0,internal:!1},noBalancer={backends:[],healthCheck:!1,backendService:null};function desired(wanted,replicas2){let[first,second]=replicas2;if(first===void 0)throw new Error("a parsed cluster spec has at least one replica");let groups=sorted(replicas2.map(({zone})=>zone)),backends=sorted(replicas2.map(({name:name7})=>name7)),address={on:"loadBalancer"},{kind:kind2}=wanted,balanced2={kind:kind2,backends,groups,healthCheck:!0,backendService:{zones:groups},address},always=!heldByReplicas[kind2]||"loadBalancer"in wanted&&(wanted.loadBalancer==="always"||wanted.internalAddress);return second!==void 0||always?balanced2:{...balanced2,...noBalancer,address:{on:"replica",name:first.name}}}function observe(kind2,view,cluster){let ip=view.get(resourceType.address,logicalId.endpoint)?.text("address"),service=view.get(resourceType.backendService,logicalId.api),instances=view.named(resourceType.instance,"replica").map(([name7])=>name7),zones=service?.blocks("backend").map(backend2=>baseName(backend2.text("group")).slice(cluster.length+1));return{kind:kind2,backends:sorted(instances.filter(name7=>view.has(resourceType.membership,logicalId.replica(name7)))),groups:sorted(view.named(resourceType.group,"zone").map(([zone])=>zone)),healthCheck:view.has(resourceType.healthCheck,logicalId.api),backendService:zones===void 0?null:{zones:sorted(zones)},address:holderOf(view,ip)}}function hasInternalAddress(view){return view.named(resourceType.instance,"replica").every(([,instance])=>instance.map("metadata").text(metadataKey.internalAddress)!=="")&&view.has(resourceType.forwardingRule,logicalId.apiInternal)}function holderOf(view,ip){if(view.has(resourceType.forwardingRule,logicalId.api))return{on:"loadBalancer"};let holder=view.named(resourceType.instance,"replica").find(([,instance])=>instance.block("network_interface").blocks("access_config").some(config2=>config2.text("nat_ip")===ip));return holder===void 0?{on:"none"}:{on:"replica",name:holder[0]}}function serves(begun,{address},zone){let{groups,healthCheck,backendService}=begun;return groups.every(each=>each===zone)&&(address.on==="loadBalancer"||!(healthCheck||backendService))}function bare2(endpoint2){return{...endpoint2,...noBalancer,groups:[],address:{on:"none"}}}function extend2(endpoint2,zones){return{...endpoint2,groups:sorted([...endpoint2.groups,...zones])}}function everything2(known,wanted){let{backendService,groups}=extend2(known,wanted.groups);return{...known,groups,healthCheck:!0,backendService:backendService??{zones:groups},address:{on:"loadBalancer"}}}function picture({backends,backendService,address}){return{backends,address,balancer:"load balancer",idle:backendService!==null&&address.on!=="loadBalancer"}}function loadBalanced(kind2){let observeKind=(view,cluster)=>observe(kind2,view,cluster);return{desired,observe:observeKind,settings:view=>kind2==="external"?{internalAddress:hasInternalAddress(view)}:{},observeBegun:observeKind,serves,bare:bare2,extend:extend2,zones:({groups})=>groups,everything:everything2,picture}}function loadBalancerParts(cluster,region,servers){let api=type=>({address:`${type}.${logicalId.api}`,type,attributes:{region,name:gceName.api(cluster)}});return[{...api(resourceType.healthCheck),isIn:({healthCheck})=>healthCheck,addTo:endpoint2=>({...endpoint2,healthCheck:!0})},...servers.map(({name:name7,zone})=>({address:`${resourceType.membership}.${logicalId.replica(name7)}`,type:resourceType.membership,attributes:{zone,instance_group:gceName.group(cluster,zone),instance:name7},isIn:({backends})=>backends.includes(name7),addTo:endpoint2=>({...endpoint2,backends:sorted([...endpoint2.backends,name7])})})),{...api(resourceType.backendService),isIn:({backendService})=>backendService!==null,addTo:endpoint2=>{let backends=servers.filter(({name:name7})=>endpoint2.backends.includes(name7));return{...endpoint2,backendService:{zones:sorted(backends.map(({zone})=>zone))}}}},{...api(resourceType.forwardingRule),isIn:({address})=>address.on==="loadBalancer",addTo:endpoint2=>({...endpoint2,address:{on:"loadBalancer"}})}]}var balancers={unmanaged:"your load balancer",virtualIp:"HAProxy with the virtual IP"};function selfClosing(kind2){let open2={kind:kind2,closed:[]};return{desired:()=>open2,observe:view=>({...open2,closed:sorted(view.named(resourceType.instance,"replica").filter(([,instance])=>instance.map("metadata").text(metadataKey.closed)==="true").map(([name7])=>name7))}),observeBegun:()=>open2,serves:()=>!0,bare:()=>open2,extend:endpoint2=>endpoint2,zones:()=>[],parts:()=>[],everything:known=>known,picture:({closed},servers)=>({backends:servers.map(({name:name7})=>name7).filter(name7=>!closed.includes(name7)),address:{on:"loadBalancer"},balancer:balancers[kind2],idle:!1})}}var balanced=kind2=>({...loadBalanced(kind2),parts:loadBalancerParts}),shapes={external:{...balanced("external"),traits:{externalAddress:!0,scheme:"EXTERNAL",floats:!1}},internal:{...balanced("internal"),traits:{externalAddress:!1,scheme:"INTERNAL",floats:!1}},unmanaged:{...selfClosing("unmanaged"),traits:{externalAddress:!1,scheme:null,floats:!1}},virtualIp:{...selfClosing("virtualIp"),traits:{externalAddress:!1,scheme:null,floats:!0}}};function endpointShape(kind2){return shapes[kind2]}function desiredSettings({name:name7,project,region,network:network2,endpoint:endpoint2}){let{loadBalancer:_,...settings3}=endpoint2,lists={allowedCidrs:sorted(endpoint2.allowedCidrs),extraSans:sorted(endpoint2.extraSans)},natIps=sorted(network2.natIps);return{name:name7,project,region,network:{...network2,natIps},endpoint:{...settings3,...lists}}}function lasting(settings3){return{...settings3,endpoint:{...settings3.endpoint,allowedCidrs:[],extraSans:[]}}}function hasInternalAddress2({endpoint:endpoint2}){return"internalAddress"in endpoint2&&endpoint2.internalAddress}var EndpointAddress=class extends import_constructs.Construct{resource;internal;constructor(scope,{settings:settings3,replicas:replicas2},kind2){super(scope,"endpoint");let common2={region:settings3.region,labels:{"quorate-cluster":settings3.name}};this.resource=identify(logicalId.endpoint,reserveAddress(this,"address",{name:gceName.endpoint(settings3.name),description:addressDescription.endpoint(settings3.name),...common2,...kind2,preventDestroy:replicas2.some(replica2=>replica2.deletionProtection)})),hasInternalAddress2(settings3)&&(this.internal=identify(logicalId.internalEndpoint,reserveAddress(this,"internal-address",{name:gceName.internalEndpoint(settings3.name),description:addressDescription.internalEndpoint(settings3.name),...common2,addressType:"INTERNAL",subnetwork:settings3.network.subnetwork})))}};var schemes={external:()=>({name:"EXTERNAL",probes:["35.191.0.0/16","209.85.152.0/22","209.85.204.0/22"],address:{networkTier:"PREMIUM"},rule:{networkTier:"PREMIUM"}}),internal:({network:network2,endpoint:endpoint2})=>({name:"INTERNAL",probes:["35.191.0.0/16","130.211.0.0/22"],address:{subnetwork:network2.subnetwork},rule:{network:network2.name,subnetwork:network2.subnetwork,allowGlobalAccess:"globalAccess"in endpoint2&&endpoint2.globalAccess}})},internalScheme=schemes.internal;function schemeOf({settings:settings3,endpoint:endpoint2}){return schemes[endpoint2.kind](settings3)}var LoadBalancer=class extends import_constructs.Construct{constructor(scope,{topology,address,groups,servers}){super(scope,"load-balancer");let{settings:settings3,endpoint:endpoint2}=topology,{backends,backendService,healthCheck}=endpoint2,name7=gceName.api(settings3.name),memberships=backends.map(backend2=>{let server=found(servers,backend2);return identify(logicalId.replica(backend2),new import_compute_instance_group_membership.ComputeInstanceGroupMembership(this,`membership-${backend2}`,{zone:server.instance.zone,instanceGroup:found(groups,server.zone).name,instance:server.instance.selfLink}))}),check=healthCheck?this.#healthCheck(name7,topology):void 0;if(backendService===null||check===void 0)return;let{zones}=backendService,way={topology,zones,check,groups,memberships,servers};if(this.#way("",logicalId.api,{...way,name:name7,scheme:schemeOf(topology),address:address.resource}),address.internal===void 0)return;let inside={name:gceName.apiInternal(settings3.name),scheme:internalScheme(settings3)};this.#way("internal-",logicalId.apiInternal,{...way,...inside,address:address.internal})}#way(id,logical,{topology,name:name7,scheme,address,...parts2}){let{settings:settings3,endpoint:endpoint2}=topology,service=identify(logical,new import_compute_region_backend_service.ComputeRegionBackendService(this,`${id}backend-service`,{name:name7,region:settings3.region,description:`API servers of cluster ${settings3.name}`,loadBalancingScheme:scheme.name,protocol:"TCP",healthChecks:[parts2.check.id],backend:parts2.zones.map(zone=>({group:found(parts2.groups,zone).id,balancingMode:"CONNECTION"})),connectionDrainingTimeoutSec:60,dependsOn:parts2.memberships}));if(endpoint2.address.on!=="loadBalancer")return;let dependsOn=[...parts2.servers.values()].map(({instance})=>instance);identify(logical,new import_compute_forwarding_rule.ComputeForwardingRule(this,`${id}rule`,{name:name7,region:settings3.region,loadBalancingScheme:scheme.name,...scheme.rule,ipProtocol:"TCP",ipAddress:address.address,ports:[String(settings3.endpoint.port)],backendService:service.id,labels:{"quorate-cluster":settings3.name},dependsOn}))}#healthCheck(name7,{settings:settings3}){return identify(logicalId.api,new import_compute_region_health_check.ComputeRegionHealthCheck(this,"health-check",{name:name7,region:settings3.region,description:`Readiness of the API servers of cluster ${settings3.name}`,checkIntervalSec:2,timeoutSec:2,healthyThreshold:2,unhealthyThreshold:2,httpsHealthCheck:{port:settings3.endpoint.port,requestPath:"/readyz"}}))}};function found(map,key2){let value=map.get(key2);if(value===void 0)throw new Error(`the topology names ${key2}, which it does not hold`);return value}var LoadBalancedResources=class{address;sources;#scope;#topology;#address;#groups=new Map;constructor(scope,topology){this.#scope=scope,this.#topology=topology;let scheme=schemeOf(topology);this.#address=new EndpointAddress(scope,topology,{addressType:scheme.name,...scheme.address}),this.address=this.#address.resource.address;let{internal:internal2}=this.#address,inside=internal2?[...internalScheme(topology.settings).probes,`${internal2.address}/32`]:[];this.sources=[...new Set([...scheme.probes,`${this.address}/32`,...inside])]}prepare(){let{settings:settings3,endpoint:endpoint2}=this.#topology;for(let zone of endpoint2.groups){let group2=new import_compute_instance_group.ComputeInstanceGroup(this.#scope,`group-${zone}`,{name:gceName.group(settings3.name,zone),description:`Replicas of cluster ${settings3.name} in ${zone}`,zone,network:`projects/${settings3.project}/global/networks/${settings3.network.name}`,lifecycle:{ignoreChanges:["network"]}});this.#groups.set(zone,identify(logicalId.group(zone),group2))}}dependencies(zone){let group2=this.#groups.get(zone);return group2===void 0?[]:[group2]}holds(replica2){let{address}=this.#topology.endpoint;return address.on==="replica"&&address.name===replica2}accessConfig(replica2){return this.holds(replica2)?[{natIp:this.address,networkTier:"PREMIUM"}]:[]}metadata(){let{internal:internal2}=this.#address;return internal2?{[metadataKey.internalAddress]:internal2.address}:{}}connect(servers){let[topology,address,groups]=[this.#topology,this.#address,this.#groups];new LoadBalancer(this.#scope,{topology,address,groups,servers})}};var SelfClosingResources=class{topology;constructor(topology){this.topology=topology}prepare(){}dependencies(){return[]}holds(){return!1}accessConfig(){return[]}metadata(replica2){return this.topology.endpoint.closed.includes(replica2)?{[metadataKey.closed]:"true"}:{}}};var UnmanagedResources=class extends SelfClosingResources{address;sources=[];constructor(topology){super(topology);let{endpoint:endpoint2}=topology.settings;this.address="host"in endpoint2?endpoint2.host:""}connect(){}};var VirtualIpResources=class extends SelfClosingResources{address;sources;changedByReplicas=["network_interface[0].alias_ip_range"];#scope;constructor(scope,topology){super(topology),this.#scope=scope;let{subnetwork}=topology.settings.network;this.address=new EndpointAddress(scope,topology,{addressType:"INTERNAL",subnetwork}).resource.address,this.sources=[`${this.address}/32`]}connect(servers,serviceAccount){let{project,region,network:network2}=this.topology.settings,member=`serviceAccount:${serviceAccount}`;identify(logicalId.api,new import_compute_subnetwork_iam_member.ComputeSubnetworkIamMember(this.#scope,"virtual-ip-subnetwork",{region,subnetwork:network2.subnetwork,role:"roles/compute.networkUser",member}));for(let[name7,{zone,instance}]of servers)identify(logicalId.replica(name7),new import_compute_instance_iam_member.ComputeInstanceIamMember(this.#scope,`virtual-ip-${name7}`,{zone,instanceName:instance.name,role:`projects/${project}/roles/${addressMover.id}`,member}))}};var loadBalanced2={make:(scope,topology)=>new LoadBalancedResources(scope,topology)},unmanaged2={make:(_,topology)=>new UnmanagedResources(topology)},virtualIp2={make:(scope,topology)=>new VirtualIpResources(scope,topology)},kinds2={external:loadBalanced2,internal:loadBalanced2,unmanaged:unmanaged2,virtualIp:virtualIp2};function endpointResources(scope,topology){return kinds2[topology.endpoint.kind].make(scope,topology)}var ofReplicas={writes:secrets,reads:secrets},ofEtcdNodes={writes:etcdSecrets,reads:["etcdca"]},ofServers={writes:secrets,reads:[...secrets,"etcdclientca"]},Identity=class extends import_constructs.Construct{serviceAccount;etcdNodes;dependencies;writers;constructor(scope,topology){super(scope,"identity");let{settings:settings3,secretAccess,outdated=[]}=topology,{name:name7,project}=settings3,hasNodes=fleetsOf(topology).length>1;this.serviceAccount=this.#account(logicalId.serviceAccount,gceName.serviceAccount(name7),`Control-plane replicas of cluster ${name7}`),this.etcdNodes=hasNodes?this.#account(logicalId.etcdServiceAccount,gceName.etcdServiceAccount(name7),`etcd nodes of cluster ${name7}`):void 0;let member=`serviceAccount:${this.serviceAccount.email}`,role2=(id,role3)=>identify(id,new import_project_iam_member.ProjectIamMember(this,id,{project,role:role3,member})),containers=new Map([...secrets,...hasNodes?etcdSecrets:[]].map(secret=>[secret,this.#secret(name7,secret)])),accounts=[[this.serviceAccount,hasNodes?ofServers:ofReplicas],...this.etcdNodes?[[this.etcdNodes,ofEtcdNodes]]:[]],grants2=(right,id,role3)=>accounts.flatMap(([{email:email2},rights4])=>rights4[right].map(secret=>{let grant={secretId:containers.get(secret)?.id??"",role:role3,member:`serviceAccount:${email2}`};return identify(id(secret),new import_secret_manager_secret_iam_member.SecretManagerSecretIamMember(this,id(secret),grant))}));this.writers=secretAccess==="write"||secretAccess==="handover"?grants2("writes",logicalId.secretWriter,"roles/secretmanager.secretVersionAdder"):[];let readers2=secretAccess==="none"?[]:grants2("reads",logicalId.secretReader,"roles/secretmanager.secretAccessor");this.dependencies=[...outdated.includes("logWriter")?[role2(logicalId.logWriter,"roles/logging.logWriter")]:[],...outdated.includes("metricWriter")?[role2(logicalId.metricWriter,"roles/monitoring.metricWriter")]:[],...readers2,...this.writers]}#account(id,accountId2,displayName){return identify(id,new import_service_account.ServiceAccount(this,id,{accountId:accountId2,displayName}))}#secret(cluster,secret){return identify(logicalId.secret(secret),new import_secret_manager_secret.SecretManagerSecret(this,`secret-${secret}`,{secretId:gceName.secret(cluster,secret),replication:{auto:{}},labels:{"quorate-cluster":cluster}}))}};var everySubnetwork="ALL_SUBNETWORKS_ALL_IP_RANGES";function bootOf(family,machineType2,sizeGb){let balanced2=disksOf(machineType2).find(type=>type==="pd-balanced");return{image:isArm(machineType2)?armFamilyOf(family):family,bootDisk:{type:balanced2??fastestDisk(machineType2),sizeGb}}}function fastestDisk(machineType2){return disksOf(machineType2)[0]??"hyperdisk-balanced"}function addOnsOf({addOns:addOns2}){try{return Object(JSON.parse(addOns2??"{}"))}catch{return{}}}function addOnNames(instance){return sorted(Object.keys(addOnsOf(instance)))}var noBalancers="no-balancers";var autoscaler="cluster-autoscaler";function boundsNote({nodes:nodes2,maxNodes},zone){return maxNodes?`, autoscaled from ${nodes2[zone]} to ${maxNodes[zone]}`:""}function groupArguments({name:cluster,project},pools,counts=()=>!0){let zones=`https://www.googleapis.com/compute/v1/projects/${project}/zones`;return pools.flatMap(({name:name7,nodes:nodes2,maxNodes={}})=>sorted(Object.keys(maxNodes)).filter(zone=>counts(groupName(name7,zone))).map(zone=>`--nodes=${nodes2[zone]}:${maxNodes[zone]}:${zones}/${zone}/instanceGroups/${gceName.poolIn(cluster,name7,zone)}`))}function desiredPools(spec,startupScript2){return byName2(spec.workers.map(({name:name7,zones,size=0,autoscale,machineType:machineType2,diskSizeGb,labels:labels5,taints,...pool2})=>({name:name7,nodes:spread(autoscale?.min??size,zones),...autoscale&&{maxNodes:spread(autoscale.max,zones)},kubernetesVersion:spec.kubernetesVersion,machineType:machineType2,...bootOf(spec.image,machineType2,diskSizeGb),startupScript:startupScript2,...registration(Object.entries(labels5).map(([key2,value])=>`${key2}=${value}`),taints),...pool2.spot?{spot:!0}:{},...pool2.autoRepair?{autoRepair:!0}:{},...pool2.serviceAccount?{serviceAccount:pool2.serviceAccount}:{}})))}function registration(labels5,taints){return{...labels5.length>0?{labels:sorted(labels5)}:{},...taints.length>0?{taints:sorted(taints)}:{}}}function spread(size,zones){let each=Math.floor(size/zones.length);return Object.fromEntries(sorted(zones).map((zone,index)=>[zone,each+(index<size%zones.length?1:0)]))}function nameInFile({name:name7}){return name7.split("-")[0]??name7}var admission="workers";function admitsWorkers({replicas:replicas2,pools}){return pools!==void 0||replicas2.some(replica2=>addOnNames(replica2).includes(admission))}var iapRange="35.235.240.0/20",ports={etcd:"2379-2380",etcdClients:"2379",kubelet:"10250",ssh:"22"},denialPriority=65e3;function firewall(scope,topology,endpointRanges){let{settings:settings3,outdated=[]}=topology,{name:name7,network:network2,endpoint:endpoint2}=settings3,replicas2=gceName.replicaTag(name7),hasNodes=fleetsOf(topology).length>1,voters=hasNodes?gceName.etcdNodeTag(name7):replicas2,all2=[...new Set([replicas2,voters])],nodes2=[gceName.workerTag(name7),replicas2],make=([id,ruleName,description2,config3])=>identify(id,new import_compute_firewall.ComputeFirewall(scope,id,{name:ruleName,description:description2,network:network2.name,direction:"INGRESS",targetTags:[replicas2],...config3})),api=String(endpoint2.port),allowed=[[logicalId.api,gceName.api(name7),`Clients of the API of cluster ${name7}`,{allow:tcp(api),sourceRanges:[...endpoint2.allowedCidrs]}],[logicalId.apiInternal,gceName.apiInternal(name7),`The API of cluster ${name7}, for its own replicas and for load balancer probes`,{allow:tcp(api),sourceRanges:[...endpointRanges],sourceTags:[replicas2]}],[logicalId.etcdPeers,gceName.etcdPeers(name7),`etcd of cluster ${name7}, between its ${hasNodes?"nodes":"replicas"}`,{allow:tcp(ports.etcd),sourceTags:[voters],targetTags:[voters]}],[logicalId.etcdClients,gceName.etcdClients(name7),`etcd of cluster ${name7}, for its API servers`,{allow:tcp(ports.etcdClients),sourceTags:[replicas2],targetTags:[voters]}],[logicalId.kubelet,gceName.kubelet(name7),`Kubelets of cluster ${name7}`,{allow:tcp(ports.kubelet),sourceTags:[replicas2]}],[logicalId.ssh,gceName.ssh(name7),`SSH to replicas of cluster ${name7}, through IAP only`,{allow:tcp(ports.ssh),sourceRanges:[iapRange],targetTags:all2}],[logicalId.nodes,gceName.nodes(name7),`Pods and nodes of cluster ${name7}, between its replicas`,{allow:[{protocol:"all"}],sourceRanges:[network2.podCidr],sourceTags:[replicas2]}],[logicalId.workers,gceName.workers(name7),`Pods and nodes of cluster ${name7}, between its pools and replicas`,{allow:[{protocol:"all"}],sourceRanges:[network2.podCidr],sourceTags:nodes2,targetTags:nodes2}]],missing=[...endpoint2.allowedCidrs.length===0?[logicalId.api]:[],...outdated.includes("closedToNodes")?[logicalId.nodes]:[],...hasNodes?[]:[logicalId.etcdClients],...admitsWorkers(topology)?[]:[logicalId.workers]],rules2=allowed.filter(([id])=>!missing.some(each=>each===id)).map(make);if(outdated.includes("openToOthers"))return rules2;let description=`Everybody else, to replicas of cluster ${name7}`,config2={deny:[{protocol:"all"}],sourceRanges:["0.0.0.0/0"],priority:denialPriority,targetTags:all2,dependsOn:rules2};return[...rules2,make([logicalId.denyOthers,gceName.denyOthers(name7),description,config2])]}function tcp(port2){return[{protocol:"tcp",ports:[port2]}]}var Network=class extends import_constructs.Construct{dependencies;constructor(scope,topology,endpoint2){super(scope,"network");let nat=topology.settings.network.egress==="managedNat"?this.#nat(topology):void 0,natIps=[...topology.settings.network.natIps,...nat?[nat.address.address]:[]],ownRanges=[...endpoint2.sources,...natIps.map(address=>`${address}/32`)];this.dependencies=[...firewall(this,topology,ownRanges),...nat?[nat.nat]:[]]}#nat(topology){let{settings:settings3,outdated=[]}=topology,name7=gceName.nat(settings3.name),{region,network:network2}=settings3,address=identify(logicalId.nat,reserveAddress(this,"nat-address",{name:name7,description:addressDescription.nat(settings3.name),region,addressType:"EXTERNAL",networkTier:"PREMIUM",labels:{"quorate-cluster":settings3.name}})),router=identify(logicalId.nat,new import_compute_router.ComputeRouter(this,"router",{name:name7,region,network:network2.name})),own2={sourceSubnetworkIpRangesToNat:"LIST_OF_SUBNETWORKS",subnetwork:[{name:network2.subnetwork,sourceIpRangesToNat:["ALL_IP_RANGES"]}]},nat=identify(logicalId.nat,new import_compute_router_nat.ComputeRouterNat(this,"nat",{name:name7,region,router:router.name,natIpAllocateOption:"MANUAL_ONLY",natIps:[address.selfLink],...admitsWorkers(topology)&&!outdated.includes("fewPorts")&&{enableDynamicPortAllocation:!0},...outdated.includes("wideNat")?{sourceSubnetworkIpRangesToNat:everySubnetwork}:own2}));return{address,nat}}};var import_node_crypto=require("node:crypto");var StartupScripts=class extends import_constructs.Construct{#locals;constructor(scope,topology){super(scope,"startup-scripts");let all2=[...instancesOf(topology).map(({instance})=>instance),...topology.pools??[]],texts2=[...new Set(all2.map(({startupScript:startupScript2})=>startupScript2))];this.#locals=new Map(texts2.map(text3=>[text3,this.#local(text3)]))}reference(script){let local=this.#locals.get(script);if(local===void 0)throw new Error("a script of another topology");return local.asString}#local(text3){let{hash,expression}=written2(text3),local=new import_cdktf.TerraformLocal(this,hash,expression);return local.overrideLogicalId(logicalId.startupScript(hash)),local}},last;function written2(text3){if(last?.text===text3)return last;let hash=(0,import_node_crypto.createHash)("sha256").update(text3).digest("hex").slice(0,12);return last={text:text3,hash,expression:literal2(text3)},last}function kubeEnv(pool2){let{labels:labels5=[],taints=[]}=pool2,variables={os:"linux",os_distribution:"ubuntu",arch:isArm(pool2.machineType)?"arm64":"amd64",node_labels:[`quorate.dev/pool=${nameInFile(pool2)}`,...labels5].join(),node_taints:taints.filter(taint=>!taint.endsWith(":PreferNoSchedule")).map(taint=>taint.includes("=")?taint:taint.replace(":","=:")).join(),kube_reserved:"cpu=0,memory=0"},pairs=Object.entries(variables).map(([name7,value])=>`${name7}=${value}`);return`AUTOSCALER_ENV_VARS: ${JSON.stringify(pairs.join(";"))}
`}var healthPort=10270;function nodeHealthCheck(scope,{settings:settings3,outdated}){if(outdated?.includes("uncheckedNodes"))return;let name7=gceName.workersHealth(settings3.name),description=`Health of the nodes of cluster ${settings3.name}`,rule2=identify(logicalId.workersHealth,new import_compute_firewall.ComputeFirewall(scope,"probes",{name:name7,description,network:settings3.network.name,direction:"INGRESS",priority:1,allow:[{protocol:"tcp",ports:[String(healthPort)]}],sourceRanges:["35.191.0.0/16","130.211.0.0/22"],targetTags:[gceName.workerTag(settings3.name)]}));return identify(logicalId.workersHealth,new import_compute_region_health_check.ComputeRegionHealthCheck(scope,"health-check",{name:name7,description,region:settings3.region,checkIntervalSec:30,unhealthyThreshold:10,timeoutSec:20,healthyThreshold:1,httpHealthCheck:{port:healthPort,requestPath:"/healthz"},dependsOn:[rule2]}))}function addWorkers(scope,props){if(!admitsWorkers(props.topology))return;let admission2=new Admission(scope,props),pools=(props.topology.pools??[]).map(pool2=>new WorkerPool(scope,pool2,admission2,props));for(let id of new Set(pools.flatMap(({account:account2})=>account2??[]))){let templates=pools.filter(({account:account2})=>account2===id).map(({template})=>template);identify(logicalId.caCertificateReaderAs(id),new import_secret_manager_secret_iam_member.SecretManagerSecretIamMember(admission2,`reader-${id}`,{secretId:admission2.certificateId,role:accessor,member:`serviceAccount:${accountEmail(id,props.topology.settings.project)}`,dependsOn:templates}))}}var accessor="roles/secretmanager.secretAccessor",Admission=class extends import_constructs.Construct{account;certificateId;healthCheck;dependencies;constructor(scope,{topology,replicas:replicas2}){super(scope,"workers");let{name:name7}=topology.settings;this.account=identify(logicalId.workers,new import_service_account.ServiceAccount(this,"account",{accountId:gceName.workers(name7),displayName:`Nodes of the pools of cluster ${name7}`})),this.healthCheck=nodeHealthCheck(this,topology)?.selfLink;let certificate=identify(logicalId.caCertificate,new import_secret_manager_secret.SecretManagerSecret(this,"ca-certificate",{secretId:gceName.caCertificate(name7),replication:{auto:{}},labels:{"quorate-cluster":name7}})),grant=(id,role2,{email:email2})=>{let member=`serviceAccount:${email2}`;return identify(id,new import_secret_manager_secret_iam_member.SecretManagerSecretIamMember(this,id,{secretId:certificate.id,role:role2,member}))};this.certificateId=certificate.id,grant(logicalId.caCertificateWriter,"roles/secretmanager.secretVersionAdder",replicas2),grant(logicalId.caCertificateViewer,accessor,replicas2),this.dependencies=[grant(logicalId.caCertificateReader,accessor,this.account)]}},spot={provisioningModel:"SPOT",preemptible:!0,automaticRestart:!1,instanceTerminationAction:"STOP"},WorkerPool=class extends import_constructs.Construct{template;account;constructor(scope,pool2,admission2,props){super(scope,`pool-${pool2.name}`);let{settings:settings3}=props.topology,{name:cluster,network:network2}=settings3;this.account=pool2.serviceAccount;let email2=this.account?accountEmail(this.account,settings3.project):admission2.account.email,gpus=hasGpus(pool2.machineType),ofGpus=gpus?["scheduling","shielded_instance_config"]:[];this.template=identify(logicalId.pool(pool2.name),new import_compute_instance_template.ComputeInstanceTemplate(this,"template",{name:gceName.pool(cluster,pool2.name),description:`Nodes of pool ${pool2.name} of cluster ${cluster}`,machineType:pool2.machineType,tags:[gceName.workerTag(cluster)],labels:{"quorate-cluster":cluster,"quorate-pool":pool2.name},canIpForward:!0,disk:[{boot:!0,autoDelete:!0,sourceImage:pool2.image,diskType:pool2.bootDisk.type,diskSizeGb:pool2.bootDisk.sizeGb}],networkInterface:[{network:network2.name,subnetwork:network2.subnetwork}],serviceAccount:{email:email2,scopes:["cloud-platform"]},...pool2.spot?{scheduling:spot}:gpus&&{scheduling:stopsForMaintenance},shieldedInstanceConfig:{enableSecureBoot:!gpus,enableVtpm:!0,enableIntegrityMonitoring:!0},metadata:{"block-project-ssh-keys":"TRUE",[metadataKey.osLogin]:"TRUE",[metadataKey.dns]:"ZonalOnly",[metadataKey.cluster]:printClusterMetadata(lasting(settings3),props.endpoint),[metadataKey.role]:"worker",[metadataKey.pool]:pool2.name,...pool2.labels&&{[metadataKey.labels]:pool2.labels.join()},...pool2.taints&&{[metadataKey.taints]:pool2.taints.join()},...pool2.autoRepair&&{[metadataKey.healthPort]:String(healthPort)},...pool2.maxNodes&&{[metadataKey.kubeEnv]:kubeEnv(pool2)},...this.account&&{[metadataKey.serviceAccount]:this.account},[metadataKey.kubernetesVersion]:pool2.kubernetesVersion,[metadataKey.image]:pool2.image,[metadataKey.startupScript]:props.scripts.reference(pool2.startupScript)},lifecycle:{ignoreChanges:["disk[0].source_image","metadata",...ofGpus]}}));let healthCheck=pool2.autoRepair&&admission2.healthCheck;for(let[zone,count]of Object.entries(pool2.nodes)){let name7=gceName.poolIn(cluster,pool2.name,zone);identify(logicalId.poolIn(pool2.name,zone),new import_compute_instance_group_manager.ComputeInstanceGroupManager(this,zone,{name:name7,description:`Nodes of pool ${pool2.name} of cluster ${cluster} in ${zone}${boundsNote(pool2,zone)}`,zone,baseInstanceName:name7,targetSize:count,...pool2.maxNodes&&{lifecycle:{ignoreChanges:["target_size"]}},version:[{instanceTemplate:this.template.selfLink}],updatePolicy:{type:"OPPORTUNISTIC",minimalAction:"REPLACE",maxSurgeFixed:1},...healthCheck&&{autoHealingPolicies:{healthCheck,initialDelaySec:300}},dependsOn:[...admission2.dependencies,...props.dependsOn]}))}}};function addControlPlane(scope,topology,created=[]){let endpoint2=endpointResources(scope,topology),network2=new Network(scope,topology,endpoint2),identity=new Identity(scope,topology),scripts=new StartupScripts(scope,topology);endpoint2.prepare();for(let orphan of topology.orphans)new OrphanParts(scope,topology,orphan,identity);let instances=new Map,servers=new Map;for(let{fleet,instance}of inOrder(topology,endpoint2,created)){let{name:name7,zone}=instance,earlier2=[...instances.values()].filter(other=>endpoint2.holds(name7)||created.includes(other.name)&&!created.includes(name7)),made=new ClusterInstance(scope,fleet,{topology,instance,endpoint:endpoint2,identity,startupScript:scripts.reference(instance.startupScript),dependsOn:[...network2.dependencies,...identity.dependencies,...fleet.serves?endpoint2.dependencies(zone):[],...earlier2.map(other=>other.instance)]});instances.set(name7,made),fleet.serves&&servers.set(name7,made)}endpoint2.connect(servers,identity.serviceAccount.email),addWorkers(scope,{topology,endpoint:endpoint2.address,replicas:identity.serviceAccount,scripts,dependsOn:network2.dependencies})}function inOrder(topology,endpoint2,created){let rank=({name:name7})=>endpoint2.holds(name7)?2:created.includes(name7)?0:1;return instancesOf(topology).toSorted((a,b)=>rank(a.instance)-rank(b.instance))}var folder="/var/run/google",certificates="/etc/ssl/certs";function googleAccess(spec,name7,settings3){let{pool:pool2,provider,audience}=federationOf(spec),metadata8={name:name7,namespace:"kube-system"},grant={account:googleAccount(spec,name7).email,pool:pool2,provider,audience,token:`${folder}/token`},annotations={"quorate.dev/grant":JSON.stringify(grant)},lines=Object.entries({"project-id":spec.project,...settings3}).map(([key2,value])=>`${key2} = ${value}
`),sources=[{serviceAccountToken:{path:"token",audience,expirationSeconds:3600}},{configMap:{name:name7}},{configMap:{name:`${name7}-credentials`}}];return{manifests:[{apiVersion:"v1",kind:"ServiceAccount",metadata:{...metadata8,annotations}},{apiVersion:"v1",kind:"ConfigMap",metadata:metadata8,data:{"gce.conf":`[global]
${lines.join("")}`}}],cloudConfig:`${folder}/gce.conf`,container:{env:[{name:"GOOGLE_APPLICATION_CREDENTIALS",value:`${folder}/credentials.json`}],volumeMounts:[{name:"google",mountPath:folder,readOnly:!0},{name:"certificates",mountPath:certificates,readOnly:!0}]},pod:{serviceAccountName:name7,dnsPolicy:"Default",volumes:[{name:"google",projected:{sources}},{name:"certificates",hostPath:{path:certificates,type:"Directory"}}]}}}function anyZone({region}){return`${region}-b`}var replicaLabel="node-role.kubernetes.io/control-plane";function onReplicas(metadata8,labels5,pod){return{apiVersion:"apps/v1",kind:"DaemonSet",metadata:metadata8,spec:{selector:{matchLabels:labels5},updateStrategy:{type:"RollingUpdate",rollingUpdate:{maxSurge:"51%",maxUnavailable:0}},template:{metadata:{labels:labels5},spec:{priorityClassName:"system-cluster-critical",nodeSelector:{[replicaLabel]:""},tolerations:[{key:replicaLabel,effect:"NoSchedule"}],...pod}}}}}function confined(...add){return{allowPrivilegeEscalation:!1,readOnlyRootFilesystem:!0,seccompProfile:{type:"RuntimeDefault"},capabilities:{drop:["ALL"],...add.length>0&&{add}}}}var asNobody={...confined(),runAsNonRoot:!0,runAsUser:65534};var rbac="rbac.authorization.k8s.io";function role(metadata8,...rules2){return{apiVersion:`${rbac}/v1`,kind:kindFor(metadata8),metadata:metadata8,rules:rules2}}function binding(metadata8,name7,subject2){let kind2=kindFor(metadata8),roleRef={apiGroup:rbac,kind:kind2,name:name7};return{apiVersion:`${rbac}/v1`,kind:`${kind2}Binding`,metadata:metadata8,roleRef,subjects:[subject2]}}function ownRole(metadata8,...rules2){let{name:name7}=metadata8;return[role(metadata8,...rules2),binding(metadata8,name7,{kind:"ServiceAccount",name:name7,namespace:"kube-system"})]}function kindFor({namespace:namespace2}){return namespace2===void 0?"ClusterRole":"Role"}function may(verbs,group2,resources2){return{apiGroups:[group2],resources:resources2.split(" "),verbs:verbs.split(" ")}}function mayLead(...resourceNames){let group2="coordination.k8s.io";return[may("create",group2,"leases"),{...may("get update",group2,"leases"),resourceNames}]}var name="cloud-controller-manager",repository=`registry.k8s.io/cloud-provider-gcp/${name}`,images2={34:`${repository}:v34.2.0@sha256:3c0e6a99414cb090a7ec70217691b1dbeac31886e6b39bd1c8c3c07a1f5f4a2e`,35:`${repository}:v35.0.8@sha256:5c801120f535c1e1bcbb2a840e6919fa26dcd7498ab93f5af02e26056f500e0f`,36:`${repository}:v36.0.7@sha256:a4cc05c7b22871ed0ecea0d6b2622123b483e8c8ad1576195243fd176c4fffa8`},metadata2={name,namespace:"kube-system"},probe={httpGet:{scheme:"HTTPS",path:"/healthz",port:10258},timeoutSeconds:5},clusterId="ingress-uid",rights=[...ownRole({name},may("get list watch","","nodes services"),may("patch update","","services services/status"),may("create patch update","","events")),...ownRole(metadata2,...mayLead(name),may("get list watch","","configmaps"))],cloudControllerManager={images:Object.values(images2),isWanted:grants[name].isWanted,manifests:spec=>{let google2=googleAccess(spec,name,{"token-url":"nil","local-zone":anyZone(spec),multizone:"true","network-name":spec.network.name,"subnetwork-name":spec.network.subnetwork,"node-tags":gceName.workerTag(spec.name),"node-instance-prefix":`${spec.name}-`}),container4={name,image:images2[minorOf(spec.kubernetesVersion)],command:[`/${name}`],args:["--cloud-provider=gce",`--cloud-config=${google2.cloudConfig}`,`--cluster-name=${spec.name}`,"--controllers=service-lb-controller","--configure-cloud-routes=false","--profiling=false"],readinessProbe:{...probe,periodSeconds:5},livenessProbe:{...probe,failureThreshold:10},resources:{requests:{cpu:"20m",memory:"64Mi"},limits:{memory:"1Gi"}},securityContext:asNobody,...google2.container};return[...google2.manifests,...rights,{apiVersion:"v1",kind:"ConfigMap",metadata:{...metadata2,name:clusterId},data:{uid:spec.name}},onReplicas(metadata2,{"app.kubernetes.io/name":name},{...google2.pod,containers:[container4]})]}};var repository2=`registry.k8s.io/autoscaling/${autoscaler}`,images3={34:`${repository2}:v1.34.5@sha256:5c3a56440ffc76eac79e7d7e840153c1fbe7b6e02d415e76a45ba2e0ef99a266`,35:`${repository2}:v1.35.2@sha256:aac369dc283927a623deb1af54696efcc722ae79255aa07788422e495bab887d`,36:`${repository2}:v1.36.1@sha256:461388d03eb5b55db58941ee7a81d9a619dd15302b01cbab9f5a9946715994b4`},metadata3={name:autoscaler,namespace:"kube-system"},probe2={httpGet:{path:"/health-check",port:8085},timeoutSeconds:5},read2="get list watch",rights2=[...ownRole({name:autoscaler},may(read2,"","namespaces nodes persistentvolumeclaims persistentvolumes pods replicationcontrollers services"),may(read2,"apps","daemonsets replicasets statefulsets"),may(read2,"batch","jobs"),may(read2,"policy","poddisruptionbudgets"),may(read2,"resource.k8s.io","deviceclasses resourceclaims resourceslices"),may(read2,"storage.k8s.io","csidrivers csinodes csistoragecapacities storageclasses volumeattachments"),may("update","","nodes"),may("create","","pods/eviction"),may("create patch","","events")),...ownRole(metadata3,...mayLead(autoscaler),may("create list watch","","configmaps"),{...may("delete get update","","configmaps"),resourceNames:[`${autoscaler}-status`]})],clusterAutoscaler={images:Object.values(images3),isWanted:grants[autoscaler].isWanted,manifests:spec=>{let google2=googleAccess(spec,autoscaler,{"local-zone":anyZone(spec)}),container4={name:autoscaler,image:images3[minorOf(spec.kubernetesVersion)],command:[`/${autoscaler}`,"--cloud-provider=gce",`--cloud-config=${google2.cloudConfig}`,"--balance-similar-node-groups","--enforce-node-group-min-size"],args:groupArguments(spec,desiredPools(spec,"")),readinessProbe:{...probe2,periodSeconds:5},livenessProbe:{...probe2,failureThreshold:10},resources:{requests:{cpu:"20m",memory:"128Mi"},limits:{memory:"1Gi"}},securityContext:asNobody,...google2.container};return[...google2.manifests,...rights2,onReplicas(metadata3,{"app.kubernetes.io/name":autoscaler},{...google2.pod,containers:[container4]})]}};var name2="coredns-replica",image="registry.k8s.io/coredns/coredns:v1.14.7@sha256:7efd3c635b03efd68c4e8398fc45f0d993d0e9ab016f72c1cefb0fd6d01aa286",labels={"app.kubernetes.io/name":name2,"k8s-app":"kube-dns"},container={name:"coredns",image,args:["-conf","/etc/coredns/Corefile"],ports:[{name:"dns",containerPort:53,protocol:"UDP"},{name:"dns-tcp",containerPort:53,protocol:"TCP"},{name:"metrics",containerPort:9153,protocol:"TCP"}],readinessProbe:{httpGet:{path:"/ready",port:8181},periodSeconds:5,timeoutSeconds:5},livenessProbe:{httpGet:{path:"/health",port:8080},timeoutSeconds:5,failureThreshold:10},resources:{requests:{cpu:"50m",memory:"70Mi"},limits:{cpu:"1",memory:"512Mi"}},securityContext:confined("NET_BIND_SERVICE"),volumeMounts:[{name:"settings",mountPath:"/etc/coredns",readOnly:!0}]},coredns={images:[image],isWanted:({addons:addons2})=>addons2.network!=="none",manifests:()=>[onReplicas({name:name2,namespace:"kube-system"},labels,{serviceAccountName:"coredns",dnsPolicy:"Default",containers:[container],volumes:[{name:"settings",configMap:{name:"coredns"}}]})]};var namespace="kube-flannel",images4={flannel:"ghcr.io/flannel-io/flannel:v0.28.9@sha256:708a2c9c1cfbfe529d1dbb249cb7113af117f3ed26b5e3e4c8ee015e10555204",plugin:"ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3@sha256:9fccdf677e6e26e76a4aa60da2113bab9852e8317287ba51b2c29778d2351345"},labels2={"app.kubernetes.io/name":"flannel"},settings="/etc/kube-flannel",networks={name:"cbr0",cniVersion:"0.3.1",plugins:[{type:"flannel",delegate:{hairpinMode:!0,isDefaultGateway:!0}},{type:"portmap",capabilities:{portMappings:!0}}]},flannel={images:Object.values(images4),isWanted:({addons:addons2})=>addons2.network==="flannel",manifests:({network:network2})=>{let data={"cni-conf.json":JSON.stringify(networks),"net-conf.json":JSON.stringify({Network:network2.podCidr,Backend:{Type:"vxlan"}})};return[{apiVersion:"v1",kind:"Namespace",metadata:{name:namespace,labels:{"pod-security.kubernetes.io/enforce":"privileged"}}},{apiVersion:"v1",kind:"ServiceAccount",metadata:{name:"flannel",namespace}},role({name:"flannel"},{apiGroups:[""],resources:["pods"],verbs:["get"]},{apiGroups:[""],resources:["nodes"],verbs:["get","list","watch"]},{apiGroups:[""],resources:["nodes/status"],verbs:["patch"]}),binding({name:"flannel"},"flannel",{kind:"ServiceAccount",name:"flannel",namespace}),{apiVersion:"v1",kind:"ConfigMap",metadata:{name:"flannel",namespace},data},daemonSet(data)]}},mounts={programs:{name:"programs",mountPath:"/opt/cni/bin"},networks:{name:"networks",mountPath:"/etc/cni/net.d"},settings:{name:"settings",mountPath:settings},run:{name:"run",mountPath:"/run/flannel"},lock:{name:"lock",mountPath:"/run/xtables.lock"}},daemonSet=settingsOfPods=>({apiVersion:"apps/v1",kind:"DaemonSet",metadata:{name:"flannel",namespace,labels:labels2},spec:{selector:{matchLabels:labels2},updateStrategy:{type:"RollingUpdate",rollingUpdate:{maxUnavailable:"51%"}},template:{metadata:{labels:labels2,annotations:{"quorate.dev/settings":JSON.stringify(settingsOfPods)}},spec:{hostNetwork:!0,priorityClassName:"system-node-critical",serviceAccountName:"flannel",tolerations:[{operator:"Exists"}],initContainers:[{name:"install-plugin",image:images4.plugin,command:["cp","-f","/flannel","/opt/cni/bin/flannel"],volumeMounts:[mounts.programs]},{name:"install-settings",image:images4.flannel,command:["cp","-f",`${settings}/cni-conf.json`,"/etc/cni/net.d/10-flannel.conflist"],volumeMounts:[mounts.networks,mounts.settings]}],containers:[{name:"flannel",image:images4.flannel,command:["/opt/bin/flanneld","--ip-masq","--kube-subnet-mgr"],env:[{name:"POD_NAME",valueFrom:{fieldRef:{fieldPath:"metadata.name"}}},{name:"POD_NAMESPACE",valueFrom:{fieldRef:{fieldPath:"metadata.namespace"}}}],resources:{requests:{cpu:"100m",memory:"50Mi"}},securityContext:{privileged:!1,capabilities:{add:["NET_ADMIN","NET_RAW"]}},volumeMounts:[mounts.run,mounts.settings,mounts.lock]}],volumes:[{name:"programs",hostPath:{path:"/opt/cni/bin",type:"DirectoryOrCreate"}},{name:"networks",hostPath:{path:"/etc/cni/net.d",type:"DirectoryOrCreate"}},{name:"settings",configMap:{name:"flannel"}},{name:"run",hostPath:{path:"/run/flannel",type:"DirectoryOrCreate"}},{name:"lock",hostPath:{path:"/run/xtables.lock",type:"FileOrCreate"}}]}}}});var name3="metrics-server",image2="registry.k8s.io/metrics-server/metrics-server:v0.9.0@sha256:d9862115e7c7881280d3d75ca26bda8ffc0fc213315979575bf23ce9826205c0",metadata4={name:name3,namespace:"kube-system"},account={kind:"ServiceAccount",...metadata4},labels3={"app.kubernetes.io/name":name3},group="metrics.k8s.io",port=4443,probe3=path=>({httpGet:{scheme:"HTTPS",path,port},timeoutSeconds:5}),reading=api=>may("get list watch",api,"nodes pods"),container2={name:name3,image:image2,args:[`--secure-port=${port}`,"--cert-dir=/certificates","--metric-resolution=15s","--kubelet-preferred-address-types=InternalIP"],readinessProbe:{...probe3("/readyz"),periodSeconds:5},livenessProbe:{...probe3("/livez"),failureThreshold:10},resources:{requests:{cpu:"50m",memory:"200Mi"},limits:{memory:"2Gi"}},securityContext:asNobody,volumeMounts:[{name:"certificates",mountPath:"/certificates"}]},metricsServer={images:[image2],isWanted:({addons:addons2})=>addons2.metricsServer,manifests:()=>[{apiVersion:"v1",kind:"ServiceAccount",metadata:metadata4},...ownRole({name:name3},reading(""),may("get","","nodes/metrics")),binding({name:`${name3}:ask-who-may`},"system:auth-delegator",account),binding(metadata4,"extension-apiserver-authentication-reader",account),role({name:`${name3}:view`,labels:{[`${rbac}/aggregate-to-view`]:"true"}},reading(group)),onReplicas(metadata4,labels3,{serviceAccountName:name3,containers:[container2],volumes:[{name:"certificates",emptyDir:{}}]}),{apiVersion:"v1",kind:"Service",metadata:metadata4,spec:{selector:labels3,ports:[{port:443,targetPort:port}]}},{apiVersion:"apiregistration.k8s.io/v1",kind:"APIService",metadata:{name:`v1beta1.${group}`},spec:{group,version:"v1beta1",groupPriorityMinimum:100,versionPriority:100,service:metadata4,insecureSkipTLSVerify:!0}}]};var driverName="pd.csi.storage.gke.io",sidecars="registry.k8s.io/sig-storage",images5={driver:"registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:v1.27.1@sha256:3c40baa435c0bf7c66dac277bf13a3cad9c3a3a992d93d39f63ef02bbada939d",provisioner:`${sidecars}/csi-provisioner:v6.3.0@sha256:a4b0b1a37605b7b04a293e136edf7006ec1786a8eb3f4e5a945f81d667dcc371`,attacher:`${sidecars}/csi-attacher:v4.12.0@sha256:b9dc9a714a484ccdeeb6f86d88d4db9b7a5ecfc5a55da6db3a60bb3fa33c278a`,resizer:`${sidecars}/csi-resizer:v2.2.1@sha256:ea1d25e23479000c7e8eeb92d827df66258df4e482ca054c5e7ce3fc0f5c41a5`,registrar:`${sidecars}/csi-node-driver-registrar:v2.17.0@sha256:f9de845b170155199f2a2a3f9531cf13d78e31235e9db6b6582a8b0db0a50dad`},socket={name:"socket",mountPath:"/csi"};function container3(name7,args,mounts2=[]){return{name:name7,image:images5[name7],args:[`${name7==="driver"?"--endpoint=unix:":"--csi-address="}${socket.mountPath}/csi.sock`,...args],resources:{requests:{cpu:"10m",memory:"32Mi"},limits:{memory:"1Gi"}},volumeMounts:[socket,...mounts2]}}var name4="persistent-disk",metadata5={name:name4,namespace:"kube-system"},storage="storage.k8s.io",lease=driverName.replaceAll(".","-"),rights3=[...ownRole({name:name4},may("get list watch","","nodes persistentvolumes persistentvolumeclaims"),may("create delete patch update","","persistentvolumes"),may("patch update","","persistentvolumeclaims persistentvolumeclaims/status"),may("create patch update","","events"),may("get list watch",storage,"csinodes storageclasses volumeattachments volumeattributesclasses"),may("patch",storage,"volumeattachments volumeattachments/status")),...ownRole(metadata5,...mayLead(lease,`external-attacher-leader-${lease}`,`external-resizer-${lease}`))],shared=["--leader-election","--timeout=250s"],sidecars2=[{...container3("provisioner",[...shared,"--default-fstype=ext4","--extra-create-metadata","--http-endpoint=:8080"]),readinessProbe:{httpGet:{path:"/healthz/leader-election",port:8080},periodSeconds:5,timeoutSeconds:5}},container3("attacher",[...shared,"--default-fstype=ext4"]),container3("resizer",[...shared,"--handle-volume-inuse-error=false"])];function controller(spec){let google2=googleAccess(spec,name4,{zone:anyZone(spec)}),args=["--run-node-service=false",`--cloud-config=${google2.cloudConfig}`,`--extra-labels=${volumeLabel}=${spec.name}`],driver2={...google2.container,...container3("driver",args,google2.container.volumeMounts)},pod={...google2.pod,containers:[driver2,...sidecars2].map(each=>({...each,securityContext:asNobody})),volumes:[...google2.pod.volumes,{name:"socket",emptyDir:{}}]};return[...google2.manifests,...rights3,onReplicas(metadata5,{"app.kubernetes.io/name":name4},pod)]}var name5="persistent-disk-node",metadata6={name:name5,namespace:"kube-system"},labels4={"app.kubernetes.io/name":name5},kubelet="/var/lib/kubelet",socket2=`${kubelet}/plugins/${driverName}`,devices={dev:"/dev",sys:"/sys","etc-udev":"/etc/udev","lib-udev":"/lib/udev","run-udev":"/run/udev"},folders={...devices,kubelet,socket:socket2,registration:`${kubelet}/plugins_registry`},driver={...container3("driver",["--run-controller-service=false","--node-name=$(NODE)"],[...Object.entries(devices).map(([name7,mountPath])=>({name:name7,mountPath})),{name:"kubelet",mountPath:kubelet,mountPropagation:"Bidirectional"}]),env:[{name:"NODE",valueFrom:{fieldRef:{fieldPath:"spec.nodeName"}}}],resources:{requests:{cpu:"10m",memory:"32Mi"}},securityContext:{privileged:!0}},registrar={...container3("registrar",[`--kubelet-registration-path=${socket2}/csi.sock`],[{name:"registration",mountPath:"/registration"}]),securityContext:confined()},offReplicas={nodeSelectorTerms:[{matchExpressions:[{key:replicaLabel,operator:"DoesNotExist"}]}]},nodePlugin=[{apiVersion:"v1",kind:"ServiceAccount",metadata:metadata6},...ownRole({name:name5},may("get","","nodes")),{apiVersion:"apps/v1",kind:"DaemonSet",metadata:metadata6,spec:{selector:{matchLabels:labels4},updateStrategy:{type:"RollingUpdate",rollingUpdate:{maxUnavailable:"51%"}},template:{metadata:{labels:labels4},spec:{hostNetwork:!0,priorityClassName:"system-node-critical",serviceAccountName:name5,affinity:{nodeAffinity:{requiredDuringSchedulingIgnoredDuringExecution:offReplicas}},tolerations:[{operator:"Exists"}],containers:[driver,registrar],volumes:Object.entries(folders).map(([name7,path])=>({name:name7,hostPath:{path,type:"DirectoryOrCreate"}}))}}}}];var apiVersion="storage.k8s.io/v1",persistentDisk2={images:Object.values(images5),isWanted:grants["persistent-disk"].isWanted,manifests:spec=>[{apiVersion,kind:"CSIDriver",metadata:{name:driverName},spec:{attachRequired:!0}},...controller(spec),...nodePlugin,storageClass({name:"balanced",annotations:{"storageclass.kubernetes.io/is-default-class":"true"}},{type:"pd-balanced"}),storageClass({name:"ssd"},{type:"pd-ssd"}),storageClass({name:"regional"},{type:"pd-balanced","replication-type":"regional-pd","availability-class":"regional-hard-failover"})]};function storageClass(metadata8,parameters){return{apiVersion,kind:"StorageClass",metadata:metadata8,provisioner:driverName,parameters,volumeBindingMode:"WaitForFirstConsumer",allowVolumeExpansion:!0}}var name6="quorate:workers",nodes={apiGroup:rbac,kind:"Group",name:name6},inSystem={name:name6,namespace:"kube-system"},workers2={isWanted:spec=>spec.workers.length>0,manifests:spec=>[binding({name:`${name6}:request-certificate`,...accountsOf(spec)},"system:node-bootstrapper",nodes),binding({name:`${name6}:own-certificate`},"system:certificates.k8s.io:certificatesigningrequests:selfnodeclient",nodes),role({name:name6},{apiGroups:[""],resources:["nodes"],verbs:["get"]}),binding({name:`${name6}:nodes`},name6,nodes),role(inSystem,{apiGroups:[""],resources:["configmaps"],resourceNames:["kubeadm-config","kubelet-config","kube-proxy"],verbs:["get"]}),binding(inSystem,name6,nodes)]};function accountsOf({workers:workers3}){let own2=workers3.flatMap(({name:name7,serviceAccount})=>serviceAccount?[[name7,serviceAccount]]:[]).sort();return own2.length===0?{}:{annotations:{"quorate.dev/accounts":JSON.stringify(Object.fromEntries(own2))}}}var addOns={flannel,coredns,"metrics-server":metricsServer,workers:workers2,"cloud-controller-manager":cloudControllerManager,"persistent-disk":persistentDisk2,"cluster-autoscaler":clusterAutoscaler},addOnImages=Object.values(addOns).flatMap(({images:images6=[]})=>images6);function addOnManifests(spec){let wanted=Object.entries(addOns).filter(([,{isWanted}])=>isWanted(spec));if(wanted.length!==0)return JSON.stringify(Object.fromEntries(wanted.map(([name7,{manifests}])=>[name7,manifests(spec)])),null,1)}var apiVersion2="admissionregistration.k8s.io/v1",metadata7={name:`quorate-${noBalancers}`},balancerRefusal=[{apiVersion:apiVersion2,kind:"ValidatingAdmissionPolicy",metadata:metadata7,spec:{matchConstraints:{resourceRules:[{apiGroups:[""],apiVersions:["v1"],operations:["CREATE","UPDATE"],resources:["services"]}]},validations:[{expression:"object.spec.type != 'LoadBalancer' || (oldObject != null && oldObject.spec.type == 'LoadBalancer')",message:"The cluster is being deleted, and gets no more load balancers. To keep it, run quorate apply"}]}},{apiVersion:apiVersion2,kind:"ValidatingAdmissionPolicyBinding",metadata:metadata7,spec:{policyName:metadata7.name,validationActions:["Deny"]}}];var parts=/^( *)"""[\s\S]*?"""$|"""[\s\S]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|( *#.*)|^( +)/gm;function compactPython(source){return source.replace(parts,(text3,beforeDocstring,comment,indentation)=>beforeDocstring!==void 0?`${tabs(beforeDocstring)}""${text3.replace(/[^\n]/g,"")}`:comment!==void 0?"":indentation===void 0?text3:tabs(indentation))}function tabs(spaces){return spaces.replaceAll("    ","	")}var endOfFile="END_OF_QUORATE_FILE";function installFile(path,mode,content){if(content.includes(endOfFile)||!content.endsWith(`
`))throw new Error(`${path} cannot be a here document`);return`install_file ${path} ${mode} <<'${endOfFile}'
${content}${endOfFile}
`}var texts={"audit-policy.yaml":`apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", "/version", "/openapi/*"]
  - level: None
    resources:
      - { group: "", resources: [events] }
      - { group: events.k8s.io, resources: [events] }
  - level: None
    verbs: [get, list, watch, update, patch]
    resources:
      - { group: coordination.k8s.io, resources: [leases] }
  # Bodies of these hold secrets.
  - level: Metadata
    resources:
      - { group: "", resources: [secrets, configmaps, serviceaccounts/token] }
      - { group: authentication.k8s.io, resources: [tokenreviews] }
  - level: None
    verbs: [get, list, watch]
    userGroups: ["system:nodes", "system:serviceaccounts:kube-system"]
  - level: Metadata
    verbs: [get, list, watch]
  - level: Request
`,"authentication.yaml":`# Health checks come without credentials; nobody else does. The agent adds who may join as a node.
{
  "apiVersion": "apiserver.config.k8s.io/v1",
  "kind": "AuthenticationConfiguration",
  "anonymous": {"enabled": true, "conditions": [{"path": "/livez"}, {"path": "/readyz"}, {"path": "/healthz"}]}
}
`,"kubelet-guard.conf":`# The kubelet starts etcd. It may not before the startup script has proved that the data disk is the right one.
[Unit]
ConditionPathExists=/run/quorate/disk-verified
`,"packages.sh":`#!/bin/bash
# packages.sh VERSION [PACKAGE ...]: installs containerd, and kubelet, kubeadm and kubectl of exactly that version of
# Kubernetes, and other packages of the distribution, where the image does not have them. Fails where a mirror does not
# answer. Cut short at any point, the next run does all of it.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive

# Repositories' keys are known by their fingerprints.
readonly kubernetes_key=DE15B14486CD377B9E876E1A234654DA9A296436
readonly docker_key=9DC858229FC7DD38854AE2D88D81803C0EBFCD88
readonly kubernetes=https://pkgs.k8s.io/core:/stable:
# The replicas of a cluster get the same minor, whenever they are created.
readonly containerd=2.2

say() {
  printf 'quorate: %s\\n' "$*"
}

fetch() {
  curl --silent --show-error --fail --location --retry 3 --max-time 60 "$1"
}

apt_get() {
  apt-get -q -y -o DPkg::Lock::Timeout=300 "$@"
}

# valid_keys FILE: the fingerprints of the primary keys in it that have not expired.
valid_keys() {
  gpg --batch --show-keys --with-colons "$1" |
    awk -F: '$1 == "pub" { primary = $2 != "e" } $1 == "fpr" && primary { print $10; primary = 0 }'
}

# trust NAME FINGERPRINT URL: lets apt trust that key and no other, whatever else is served with it. Images may have gpg without
# its agent, which only secret keys need.
trust() {
  local scratch
  scratch="$(mktemp -d)"
  fetch "$3" > "$scratch/served" &&
    gpg --homedir "$scratch" --batch --quiet --no-autostart --import "$scratch/served" &&
    gpg --homedir "$scratch" --batch --export "$2" > "$scratch/key" &&
    [ "$(valid_keys "$scratch/key")" = "$2" ] &&
    install -D --mode=0644 "$scratch/key" "/etc/apt/keyrings/$1.gpg" &&
    rm -rf "$scratch" && return
  rm -rf "$scratch"
  say "$3 has no valid key $2"
  return 1
}

# The key that an unsupported minor's repository serves has expired; the newest minor's has been renewed.
trust_kubernetes() {
  local newest
  trust kubernetes "$kubernetes_key" "$kubernetes/$1/deb/Release.key" && return
  newest="$(fetch https://dl.k8s.io/release/stable.txt | cut -d. -f1-2)"
  trust kubernetes "$kubernetes_key" "$kubernetes/$newest/deb/Release.key"
}

add_repository() {
  echo "deb [signed-by=/etc/apt/keyrings/$1.gpg] $2" > "/etc/apt/sources.list.d/$1.list"
}

install_packages() {
  local version="$1" minor distribution codename
  minor="v$(cut -d. -f1-2 <<< "$version")"
  # shellcheck disable=SC1091
  distribution="$(. /etc/os-release && echo "$ID")"
  # shellcheck disable=SC1091
  codename="$(. /etc/os-release && echo "$VERSION_CODENAME")"
  say "installing Kubernetes $version"
  # What a run that was cut short has left half done keeps apt from doing anything.
  rm -f /etc/apt/sources.list.d/{docker,kubernetes}.list
  dpkg --configure -a
  apt_get update
  # Services of other packages get a configuration of their own, and start with it.
  for package in "\${@:2}"; do systemctl mask "$package.service"; done
  apt_get install ca-certificates curl gpg nftables "\${@:2}"
  # containerd of the distribution may be older than the kubelet asks for.
  trust docker "$docker_key" "https://download.docker.com/linux/$distribution/gpg"
  add_repository docker "https://download.docker.com/linux/$distribution $codename stable"
  trust_kubernetes "$minor"
  add_repository kubernetes "$kubernetes/$minor/deb/ /"
  apt_get update
  # An image may have newer ones.
  apt_get install --allow-change-held-packages --allow-downgrades "containerd.io=$containerd.*" \\
    "kubelet=$version-*" "kubeadm=$version-*" "kubectl=$version-*"
  apt-mark hold containerd.io kubelet kubeadm kubectl
}

configure_kernel() {
  printf 'overlay\\nbr_netfilter\\n' > /etc/modules-load.d/quorate.conf
  modprobe overlay
  modprobe br_netfilter
  printf '%s\\n' 'net.ipv4.ip_forward = 1' 'net.bridge.bridge-nf-call-iptables = 1' \\
    'net.bridge.bridge-nf-call-ip6tables = 1' > /etc/sysctl.d/90-quorate.conf
  sysctl --quiet --system
}

# The kubelet's containers are in systemd's groups (configuration.py): the runtime has to agree.
configure_containerd() {
  containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
  if ! grep -q 'SystemdCgroup = true' /etc/containerd/config.toml; then
    say "containerd's configuration has no SystemdCgroup: $(containerd --version)"
    return 1
  fi
  systemctl enable containerd.service
  systemctl restart containerd.service
}

install_packages "$@"
configure_kernel
configure_containerd
`,"quorate-agent.service":`[Unit]
Description=Quorate's agent: reports this replica's state, keeps etcd's membership as metadata says
After=network-online.target
Wants=network-online.target

[Service]
EnvironmentFile=-/etc/default/quorate
WorkingDirectory=/var/lib/quorate/program
ExecStart=/usr/bin/python3 -m quorate agent
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`,"quorate-boot.service":`[Unit]
Description=Quorate's boot: makes this instance a replica, or starts the one that it is
# Where the startup script does not come, because the metadata server has none for a while, what it has installed before runs.
After=google-startup-scripts.service
# No number of failures is the last word.
StartLimitIntervalSec=0

[Service]
Type=oneshot
EnvironmentFile=-/etc/default/quorate
WorkingDirectory=/var/lib/quorate/program
ExecStart=/usr/bin/python3 -m quorate boot
Restart=on-failure
RestartSec=15
# NEEDS_HELP in journal.py: trying again would not help.
RestartPreventExitStatus=78
# \`quorate\` and people read the serial console when a replica does not come up.
StandardOutput=journal+console
SyslogIdentifier=quorate-boot

[Install]
WantedBy=multi-user.target
`,"quorate-haproxy.service":`[Unit]
Description=HAProxy at the cluster's virtual IP
After=network-online.target
Wants=network-online.target
StartLimitIntervalSec=0

[Service]
# Packets to the address, and HAProxy's to API servers, find their way by these rules.
ExecStartPre=/usr/sbin/nft -f /etc/haproxy/quorate.nft
ExecStart=/usr/sbin/haproxy -W -db -f /etc/haproxy/quorate.cfg
ExecReload=/bin/kill -USR2 $MAINPID
Restart=always
RestartSec=100ms

[Install]
WantedBy=multi-user.target
`,"quorate-keepalived.service":`[Unit]
Description=keepalived: elects who may take the cluster's virtual IP
After=network-online.target
Wants=network-online.target
StartLimitIntervalSec=0

[Service]
ExecStart=/usr/sbin/keepalived --dont-fork --log-console --vrrp --use-file /etc/keepalived/quorate.conf
ExecReload=/bin/kill -HUP $MAINPID
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
`,"quorate/__init__.py":`"""What runs on an instance. Here is what all packages need: metadata, secrets, HTTPS, programs, peers, the journal."""
`,"quorate/__main__.py":`"""Wiring only: \`python3 -m quorate boot\` at each start until it succeeds, \`python3 -m quorate agent\` all the time."""

import sys

from quorate.journal import NEEDS_HELP, Halt, say
from quorate.program import ProgramFailed
from quorate.roles import role_of
from quorate.settings import read_settings


def main(arguments: list[str]):
    if arguments not in (["boot"], ["agent"]):
        print("usage: python3 -m quorate boot|agent", file=sys.stderr)
        return 2
    try:
        settings = read_settings()
        role = role_of(settings)
        if arguments == ["boot"]:
            role.boot(settings)
        else:
            role.Agent(settings).run()
    except Halt as reason:
        say(f"stopped: {reason}")
        return NEEDS_HELP
    except ProgramFailed as reason:
        say(f"failed, and is tried again: {reason}")
        return 1
    return 0


sys.exit(main(sys.argv[1:]))
`,"quorate/agent/__init__.py":`"""What an instance does all the time: the loop of every role's agent, its report, and what it tidies in the cluster."""
`,"quorate/agent/add_ons.py":`"""Keeps add-ons in the cluster as the replica's metadata has them."""

import hashlib
import json
import os
import time
from collections.abc import Iterable
from typing import Any

from quorate import tls
from quorate.agent.lease import Lease
from quorate.journal import say
from quorate.program import ProgramFailed, answer

# What is there of each add-on, and what it was made from: any replica can go on from it.
_RECORDS = "/api/v1/namespaces/kube-system/configmaps"
_NAME = "quorate-addons"
# In seconds. How often a replica looks while all is well, and what somebody has changed or deleted is set back.
_LOOK = 60
_AGAIN = 240
# Where the kubelet is a stand-in, which runs static pods only.
_WITHOUT_PODS = "QUORATE_WITHOUT_PODS" in os.environ

Manifest = dict[str, Any]


class AddOns:
    def __init__(self, lease: Lease, kubeconfig: str):
        self._lease = lease
        self._kubeconfig = kubeconfig
        self._due = {}
        # The text of which all was there, and until when that is believed.
        self._settled: tuple[str | None, float] = (None, 0)

    def keep(self, api: tls.Client, text: str):
        """
        Applies the manifests, by add-on, that the JSON \`text\` has, and deletes what is no longer among them; where another replica
        does that, only looks. Answers the names of those that are there as the text has them, and ready. OSError, ValueError,
        ProgramFailed.
        """
        wanted = json.loads(text or "{}")
        settled, until = self._settled
        if text == settled and time.monotonic() < until:
            return list(wanted)
        there = self._look(api, wanted)
        self._settled = (text if len(there) == len(wanted) else None, time.monotonic() + _LOOK)
        return there

    def _look(self, api: tls.Client, wanted: dict[str, list[Manifest]]):
        record = read_record(api)
        if not wanted and not record:
            return []
        if self._lease.hold(api):
            record = self._apply(api, wanted, record)
        return [name for name, manifests in wanted.items() if self._is_ready(api, record.get(name), manifests)]

    def _apply(self, api: tls.Client, wanted: dict[str, list[Manifest]], record: dict[str, Any]):
        now = time.monotonic()
        for name, manifests in wanted.items():
            known = record.get(name, {})
            if known.get("digest") == _digest(manifests) and now < self._due.get(name, 0):
                continue
            objects = [_reference(each) for each in manifests]
            left = [each for each in known.get("objects", []) if each not in objects]
            if known.get("digest") != _digest(manifests):
                # Before they exist: whoever goes on from here knows all that there may be.
                record = write_record(api, {**record, name: {"digest": None, "objects": [*objects, *left]}})
                say(f"applying the add-on {name}")
            try:
                self._change(api, manifests, "apply", "--server-side", "--force-conflicts", "--field-manager=quorate")
            except ProgramFailed as error:
                # It must not hold up the others.
                say(f"the add-on {name} cannot be applied: {error}")
                record = write_record(api, {**record, name: {**record[name], "digest": None}})
                continue
            self._delete(api, left)
            record = write_record(api, {**record, name: {"digest": _digest(manifests), "objects": objects}})
            self._due[name] = now + _AGAIN
        for name in [name for name in record if name not in wanted]:
            say(f"deleting the add-on {name}")
            self._delete(api, record[name]["objects"])
            record = write_record(api, {other: each for other, each in record.items() if other != name})
        return record

    def _is_ready(self, api: tls.Client, known: dict[str, Any] | None, manifests: list[Manifest]):
        """Whether the cluster has an add-on as these manifests are, and all that it runs is up to date. ProgramFailed."""
        if known is None or known["digest"] != _digest(manifests):
            return False
        workloads = [each for each in manifests if "template" in each.get("spec", {}) and not _WITHOUT_PODS]
        found = json.loads(self._kubectl(workloads, "get", "--output=json")) if workloads else {"items": []}
        running = found.get("items", [found])
        # Some may have no Node to run on, but not all.
        if running and all(each.get("status", {}).get("desiredNumberScheduled") == 0 for each in running):
            return False
        # A cluster may have many Nodes: they are asked for only where some pods are missing.
        return all(_runs(each, 0) for each in running) or all(_runs(each, _silent_nodes(api)) for each in running)

    def _delete(self, api: tls.Client, objects: Iterable[Manifest]):
        left = list(objects)[::-1]
        if left:
            self._change(api, left, "delete", "--ignore-not-found", "--wait=false")

    def _change(self, api: tls.Client, manifests: list[Manifest], *words: str):
        """Each call takes less long than the Lease lasts."""
        if not self._lease.hold(api):
            raise OSError("another replica applies the add-ons now")
        self._kubectl(manifests, *words)

    def _kubectl(self, manifests: list[Manifest], *words: str):
        given = json.dumps({"apiVersion": "v1", "kind": "List", "items": manifests})
        options = (f"--kubeconfig={self._kubeconfig}", "--request-timeout=20s", "--filename=-")
        return answer("kubectl", *words, *options, given=given)


def _silent_nodes(api: tls.Client):
    """How many Nodes have a kubelet that does not report. One whose pods have no network yet does."""
    nodes = api.call("GET", "/api/v1/nodes")["items"]
    conditions = [each for node in nodes for each in node.get("status", {}).get("conditions", [])]
    return sum(each["type"] == "Ready" and each["status"] == "Unknown" for each in conditions)


def _runs(workload: Manifest, down: int):
    """Whether all pods of a DaemonSet or a Deployment are of its newest version, and ready; but for those on Nodes that are down."""
    status = workload.get("status", {})
    if status.get("observedGeneration") != workload["metadata"]["generation"]:
        return False
    if workload["kind"] == "DaemonSet":
        desired = status.get("desiredNumberScheduled", 0)
        count = max(min(1, desired), desired - down)
        return count <= min(status.get("updatedNumberScheduled", 0), status.get("numberReady", 0))
    count = workload["spec"]["replicas"]
    return count == status.get("updatedReplicas", 0) == status.get("readyReplicas", 0) == status.get("replicas", 0)


def read_record(api: tls.Client, of: str = _NAME) -> dict[str, Any]:
    try:
        data = api.call("GET", f"{_RECORDS}/{of}").get("data") or {}
    except tls.Refused as error:
        if error.status != 404:
            raise
        return {}
    return {name: json.loads(text) for name, text in data.items()}


def write_record(api: tls.Client, record: dict[str, Any], of: str = _NAME):
    data = {name: json.dumps(each) for name, each in record.items()}
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": of}, "data": data}
    try:
        api.call("PUT", f"{_RECORDS}/{of}", config_map)
    except tls.Refused as error:
        if error.status != 404:
            raise
        api.call("POST", _RECORDS, config_map)
    return record


def _digest(manifests: list[Manifest]):
    return hashlib.sha256(json.dumps(manifests, sort_keys=True).encode()).hexdigest()


def _reference(manifest: Manifest):
    """What names an object, and is a manifest that it can be deleted by."""
    metadata = {key: value for key, value in manifest["metadata"].items() if key in ("name", "namespace")}
    return {"apiVersion": manifest["apiVersion"], "kind": manifest["kind"], "metadata": metadata}
`,"quorate/agent/autoscaling.py":`"""What replicas do for the cluster autoscaler (docs/decisions/0072)."""

import time

from quorate import peers, tls
from quorate.journal import say
from quorate.settings import Settings

AUTOSCALER = "cluster-autoscaler"
_PODS_ON = "/api/v1/pods?fieldSelector=spec.nodeName%3D"
_NAMES_ONLY = "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"
# In seconds. A new node takes some minutes, and some pods fit none.
_PATIENCE = 600


def name_instances(api: tls.Client, settings: Settings):
    """Gives provider IDs to Nodes of earlier releases: a single Node without one stops the autoscaler. OSError, ValueError."""
    nodes = api.call("GET", "/api/v1/nodes?resourceVersion=0")["items"]
    names = [node["metadata"]["name"] for node in nodes if not node["spec"].get("providerID")]
    found = [(peer.name, peer.zone) for peer in peers.find(settings, names)] + [(settings.name, settings.zone)]
    for name in names:
        zones = [zone for each, zone in found if each == name]
        # It can never be changed.
        if len(zones) == 1:
            change = {"spec": {"providerID": f"gce://{settings.project}/{zones[0]}/{name}"}}
            api.call("PATCH", f"/api/v1/nodes/{name}", change, content_type="application/merge-patch+json")
            say(f"gave the Node {name} its provider ID")


class Pace:
    """Keeps drains from evicting pods faster than the autoscaler makes nodes for them."""

    def __init__(self):
        # Before the last drain: pods that had no node, the owners of those on that node, and the time.
        self._before: set[str] = set()
        self._owners: set[str] = set()
        self._since = float("-inf")

    def allows_next(self, api: tls.Client, node: str):
        """Whether the pods that replace those of the last drain have nodes, or have had their time. OSError, ValueError."""
        waiting = _pods_on(api, "")
        now = time.monotonic()
        if now - self._since < _PATIENCE and any(waiting[pod] & self._owners for pod in waiting.keys() - self._before):
            return False
        self._owners = {owner for owners in _pods_on(api, node).values() for owner in owners}
        self._before, self._since = set(waiting), now
        return True


def _pods_on(api: tls.Client, node: str) -> dict[str, set[str]]:
    """UIDs: of each pod, those of its owners."""
    pods = [pod["metadata"] for pod in api.call("GET", _PODS_ON + node, accept=_NAMES_ONLY).get("items") or []]
    return {pod["uid"]: {each["uid"] for each in pod.get("ownerReferences", []) if each["kind"] != "DaemonSet"} for pod in pods}
`,"quorate/agent/backends.py":`"""
Brings nodes that were made again back into the internal load balancers of Services. The old instance has left their groups, and the
controller looks at these only when the list of Nodes changes. So one Node is left out of that list for a moment.
"""

from typing import Any

from quorate import tls
from quorate.agent.lease import Lease

CONTROLLER = "cloud-controller-manager"
_EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers"
# The ID of a Node's boot when it was last looked at.
_BOOT = "quorate.dev/boot"
_LEFT_OUT = "quorate.dev/left-out"


def refresh(api: tls.Client, lease: Lease):
    """One step of it; any replica can take the next. OSError, ValueError."""
    if not lease.hold(api):
        return
    is_due = True
    for node in api.call("GET", "/api/v1/nodes?labelSelector=quorate.dev%2Fpool", timeout=30)["items"]:
        notes, boot = node["metadata"].get("annotations", {}), node["status"]["nodeInfo"]["bootID"]
        if _LEFT_OUT in notes:
            _change(api, node, {_LEFT_OUT: None}, {_EXCLUDED: None})
        elif notes.get(_BOOT, boot) != boot and is_due and _EXCLUDED not in node["metadata"]["labels"]:
            _change(api, node, {_BOOT: boot, _LEFT_OUT: "true"}, {_EXCLUDED: "true"})
            is_due = False
        elif notes.get(_BOOT) != boot:
            _change(api, node, {_BOOT: boot}, {})


def _change(api: tls.Client, node: dict[str, Any], annotations: dict[str, str | None], labels: dict[str, str | None]):
    change = {"metadata": {"annotations": annotations, "labels": labels}}
    api.call("PATCH", f"/api/v1/nodes/{node['metadata']['name']}", change, content_type="application/merge-patch+json")
`,"quorate/agent/balancers.py":`"""Deletes the Services that have load balancers, before the cluster is deleted (src/addons/no-balancers)."""

from quorate import tls
from quorate.journal import say

ADD_ON = "no-balancers"
# The controller takes its finalizers off when all is gone at Google. Those of others are not waited for.
_FINALIZERS = ("service.kubernetes.io/load-balancer-cleanup", "gke.networking.io/")
_TRIAL = {"metadata": {"generateName": "quorate-"}, "spec": {"type": "LoadBalancer", "ports": [{"port": 1}]}}


def delete_all(api: tls.Client):
    """Answers some of the Services that may still have a load balancer; None as long as new ones can be made. OSError."""
    if not _refuses_new(api):
        return None
    left: list[str] = []
    for service in api.call("GET", "/api/v1/services", timeout=30)["items"]:
        metadata = service["metadata"]
        namespace, name = metadata["namespace"], metadata["name"]
        is_due = service["spec"]["type"] == "LoadBalancer" and "deletionTimestamp" not in metadata
        if is_due:
            try:
                api.call("DELETE", f"/api/v1/namespaces/{namespace}/services/{name}")
                say(f"deleted the Service {namespace}/{name}")
            except OSError as error:
                # A webhook that protects one must not keep the others.
                say(f"the Service {namespace}/{name} was not deleted: {error}")
        if is_due or any(each.startswith(_FINALIZERS) for each in metadata.get("finalizers", [])):
            left.append(f"{namespace}/{name}")
    return left[:5]


def _refuses_new(api: tls.Client):
    """A policy takes effect some time after it is stored."""
    try:
        api.call("POST", "/api/v1/namespaces/kube-system/services?dryRun=All", _TRIAL)
        return False
    except tls.Refused as error:
        if f"quorate-{ADD_ON}" not in error.text:
            raise
        return True
`,"quorate/agent/charts.py":`"""Keeps charts as metadata has them (decision 70)."""

import hashlib
import json
import re
import time
from dataclasses import dataclass
from functools import partial
from threading import Thread
from typing import Any

from quorate import tls
from quorate.agent.add_ons import read_record, write_record
from quorate.agent.helm import Chart, Helm
from quorate.agent.lease import Lease

# The ConfigMap of what may be installed, and the label of those releases.
_NAME = "quorate-charts"
_HEADS = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
# Helm runs beside etcd.
_MOST_JOBS = 2
# In seconds.
_RETRY_AFTER = 60
# How an attempt has ended is this, or why it failed; None while none has ended.
_SUCCEEDED = ""


@dataclass(frozen=True)
class _Release:
    name: str
    namespace: str
    # None: it has to go.
    chart: Chart | None

    @property
    def mark(self):
        """Stands for all that is wanted of it."""
        return hashlib.sha256(json.dumps(self.chart, sort_keys=True).encode()).hexdigest()[:32]


class Charts:
    """One replica's part in it: it looks, and runs Helm while it has the Lease."""

    def __init__(self, lease: Lease, helm: Helm):
        self._lease, self._helm = lease, helm
        self._jobs: dict[str, Thread] = {}
        # By name and mark: how this replica's last attempt has ended, and when the next one may begin.
        self._ended: dict[str, dict[str, tuple[str, float]]] = {}

    def keep(self, api: tls.Client, text: str):
        """Starts what is to do. Answers why each chart is not ready or gone; None: it is ready. OSError, ValueError."""
        wanted, record = json.loads(text or "{}"), read_record(api, _NAME)
        holds = bool(wanted or record) and self._lease.hold(api)
        self._jobs = {name: job for name, job in self._jobs.items() if job.is_alive()}
        found: dict[str, str | None] = {}
        for name in {**wanted, **record}:
            chart = wanted.get(name)
            namespace = record.get(name, chart)["namespace"]
            # One that gets another namespace is removed first.
            release = _Release(name, namespace, chart if chart and chart["namespace"] == namespace else None)
            revisions = [each["labels"] for each in _revisions(api, release)]
            # The one in force: a failed attempt to take a release over does not make it ours.
            in_force = [each for each in revisions if each.get("status") == "deployed"] or revisions
            installed = in_force[0].get(_NAME) if in_force else None
            if installed == release.mark and _outcome(record, release) == _SUCCEEDED:
                self._ended.pop(name, None)
                found[name] = _unready(api, release)
                continue
            if holds:
                self._advance(api, record, release, is_ours=installed is not None)
            found[name] = _outcome(record, release) or f"Helm has not {'installed' if release.chart else 'removed'} it yet"
        return found

    def _advance(self, api: tls.Client, record: dict[str, Any], release: _Release, is_ours: bool):
        """Writes into the record how the release stands, and then starts an attempt where one is due."""
        name = release.name
        known, idle = record.get(name), name not in self._jobs
        outcome, due = self._ended.get(name, {}).get(release.mark, (None, 0))
        if idle and release.chart is None and not is_ours:
            del record[name]
        else:
            record[name] = {"namespace": release.namespace, release.mark: outcome}
        if record.get(name) != known:
            write_record(api, record, _NAME)
        if idle and name in record and len(self._jobs) < _MOST_JOBS and time.monotonic() >= due:
            self._jobs[name] = Thread(target=self._attempt, args=(api, release), daemon=True)
            self._jobs[name].start()

    def _attempt(self, api: tls.Client, release: _Release):
        may = partial(self._lease.hold, api)
        try:
            if release.chart:
                archive = self._helm.pull(may, release.chart)
                # Helm refuses to go on from what is pending, and skips hooks after a failed install.
                for each in _revisions(api, release):
                    if each["labels"]["status"] in ("deployed", "superseded") or not may():
                        break
                    api.call("DELETE", f"/api/v1/namespaces/{release.namespace}/secrets/{each['name']}")
                self._helm.install(may, release.name, release.chart, archive, f"{_NAME}={release.mark}")
            else:
                self._helm.run(may, {}, "uninstall", f"--namespace={release.namespace}", "--", release.name)
            outcome = _SUCCEEDED
        except Exception as error:
            # A repository's words reach terminals and the logs of workflows.
            outcome = re.sub(r"(?a)(::+|[^\\w.,:/()=+-])+", " ", str(error)).strip()[:400] or "failed"
        self._ended[release.name] = {release.mark: (outcome, time.monotonic() + _RETRY_AFTER)}


def _outcome(record: dict[str, Any], release: _Release) -> str | None:
    return record.get(release.name, {}).get(release.mark)


def _revisions(api: tls.Client, release: _Release):
    """Metadata of a release's Secrets, the newest first."""
    path = f"/api/v1/namespaces/{release.namespace}/secrets?labelSelector=owner=helm,name={release.name}"
    found = api.call("GET", path, accept=_HEADS)["items"] or ()
    numbered = (each["metadata"] for each in found if each["metadata"]["labels"].get("version", "").isdigit())
    return sorted(numbered, key=lambda each: -int(each["labels"]["version"]))


def _unready(api: tls.Client, release: _Release):
    """Which of its workloads lacks pods; None where all have them."""
    for kind in ("deployment", "daemonset", "statefulset"):
        path = f"/apis/apps/v1/namespaces/{release.namespace}/{kind}s?labelSelector=app.kubernetes.io/managed-by=Helm"
        for each in api.call("GET", path)["items"]:
            if each["metadata"].get("annotations", {}).get("meta.helm.sh/release-name") == release.name and not _runs(each):
                return f"{kind}/{each['metadata']['name']} waits for pods"
    return None


def _runs(workload: dict[str, Any]):
    """Whether as many pods are wanted as are ready and up to date. Unlike an add-on of ours, a chart may want none."""
    spec, get = workload["spec"], workload["status"].get
    counts = {spec.get("replicas", get("desiredNumberScheduled")), get("readyReplicas", get("numberReady", 0))}
    strategy = spec.get("updateStrategy", {})
    # With these, people decide when pods are brought up to date.
    if strategy.get("type") != "OnDelete" and not strategy.get("rollingUpdate", {}).get("partition"):
        updated = get("updatedReplicas", get("updatedNumberScheduled", 0))
        counts |= {updated, get("replicas", updated)}
    return len(counts) == 1 and get("observedGeneration") == workload["metadata"]["generation"]
`,"quorate/agent/grants.py":`"""Add-ons that call Google's APIs are off until an administrator has let them (src/addons/google-access.ts)."""

import json
import time
from typing import Any

from quorate import google_api, metadata, tls
from quorate.agent.add_ons import Manifest
from quorate.journal import say

_ANNOTATION = "quorate.dev/grant"
_SYSTEM = "/api/v1/namespaces/kube-system"
_SCOPE = "https://www.googleapis.com/auth/cloud-platform"
# In seconds.
_ASK_EVERY = 30


class Grants:
    def __init__(self):
        # What Google's libraries read, of each grant that is known to be given.
        self._given: dict[str, dict[str, Any]] = {}
        # Why the others are not, and when that was asked.
        self._refused: dict[str, tuple[str, float]] = {}

    def allowed(self, api: tls.Client, text: str):
        """
        The add-ons of a JSON text as they can be applied, and the names of those that have their grants. These get credentials. Of
        one that waits for its grant, only the service account is left. OSError, ValueError.
        """
        add_ons: dict[str, list[Manifest]] = json.loads(text or "{}")
        accounts = {name: each for name, manifests in add_ons.items() for each in manifests if _grant_of(each)}
        self._given = {name: each for name, each in self._given.items() if name in accounts}
        for name, account in accounts.items():
            if name not in self._given:
                self._ask(api, name, json.loads(_grant_of(account)))
            add_ons[name] = [_config_map(name, self._given[name]), *add_ons[name]] if name in self._given else [account]
        return json.dumps(add_ons), sorted(self._given)

    def _ask(self, api: tls.Client, name: str, grant: dict[str, str]):
        credentials = _credentials(grant)
        # What is on stays on, whatever Google answers today.
        if _is_on(api, name) or self._is_accepted(api, name, grant["audience"], credentials):
            self._given[name] = credentials

    def _is_accepted(self, api: tls.Client, name: str, audience: str, credentials: dict[str, Any]):
        now = time.monotonic()
        reason, asked = self._refused.get(name, ("", now - _ASK_EVERY))
        if now - asked < _ASK_EVERY:
            return False
        try:
            _log_in(api, name, audience, credentials)
            return True
        except (OSError, KeyError, ValueError) as error:
            if str(error) != reason:
                say(f"the add-on {name} is off until Google accepts it: {error}")
            self._refused[name] = (str(error), now)
            return False


def _grant_of(manifest: Manifest) -> str:
    return manifest["metadata"].get("annotations", {}).get(_ANNOTATION, "")


def _is_on(api: tls.Client, name: str):
    try:
        api.call("GET", f"{_SYSTEM}/configmaps/{name}-credentials")
        return True
    except tls.Refused as error:
        if error.status != 404:
            raise
        return False


def _log_in(api: tls.Client, name: str, audience: str, credentials: dict[str, Any]):
    """Does what the add-on will do, and forgets the tokens."""
    request = {"spec": {"audiences": [audience], "expirationSeconds": 600}}
    exchange = {
        "grantType": "urn:ietf:params:oauth:grant-type:token-exchange",
        "requestedTokenType": "urn:ietf:params:oauth:token-type:access_token",
        "scope": _SCOPE,
        "audience": credentials["audience"],
        "subjectTokenType": credentials["subject_token_type"],
        "subjectToken": api.call("POST", f"{_SYSTEM}/serviceaccounts/{name}/token", request)["status"]["token"],
    }
    token = google_api.call_with(None, "POST", credentials["token_url"], exchange)["access_token"]
    google_api.call_with(token, "POST", credentials["service_account_impersonation_url"], {"scope": [_SCOPE]})


def _credentials(grant: dict[str, str]):
    """Where to find a token, and where to exchange it. Nothing of this is secret."""
    pools = f"projects/{metadata.read('project/numeric-project-id')}/locations/global/workloadIdentityPools"
    account = f"projects/-/serviceAccounts/{grant['account']}"
    return {
        "type": "external_account",
        "audience": f"//iam.googleapis.com/{pools}/{grant['pool']}/providers/{grant['provider']}",
        "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
        "token_url": "https://sts.googleapis.com/v1/token",
        "service_account_impersonation_url": f"https://iamcredentials.googleapis.com/v1/{account}:generateAccessToken",
        "credential_source": {"file": grant["token"]},
    }


def _config_map(name: str, credentials: dict[str, Any]):
    place = {"name": f"{name}-credentials", "namespace": "kube-system"}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": place, "data": {"credentials.json": json.dumps(credentials)}}
`,"quorate/agent/helm.py":`"""Runs Helm. It and its charts must have their checksums."""

import hashlib
import json
import os
import subprocess
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path

VERSION = "4.2.4"
_ARCH = "arm64" if os.uname().machine == "aarch64" else "amd64"
_URL = f"https://get.helm.sh/helm-v{VERSION}-linux-{_ARCH}.tar.gz"
_DIGEST = {
    "amd64": "sha256:c306b46f719b0a4da32d0f78ee21bf90ce8d602f15b22ab753f0674d1670a7f3",
    "arm64": "sha256:564de2191b881e9f71b5606b25345821ea1682f06ab90499d3ab22b530176da1",
}[_ARCH]
# Helm runs beside etcd, and keeps whatever a repository sends before anybody can verify it.
_LIMITS = ("prlimit", f"--data={2 << 30}", f"--fsize={1 << 28}")
# In seconds: half as long as the Lease lasts.
_WITHOUT_API = 60

Chart = dict
May = Callable[[], bool]


class Helm:
    """A call asks every five seconds whether it \`may\` go on. OSError."""

    def __init__(self, kubeconfig: str, home: str = "/var/lib/quorate", url: str = _URL, digest: str = _DIGEST):
        self._kubeconfig, self._url, self._digest = kubeconfig, url, digest
        self._path = Path(home, f"helm-{VERSION}")
        self._lock = threading.Lock()

    def pull(self, may: May, chart: Chart):
        """The chart's archive, verified."""
        repository, _, name = chart["chart"].rpartition("/")
        source = ("--", chart["chart"]) if repository.startswith("oci:") else (f"--repo={repository}", "--", name)
        archive = self.run(may, {}, "pull", f"--version={chart['version']}", *source)
        return _verified("its archive", archive, chart["digest"])

    def install(self, may: May, name: str, chart: Chart, archive: bytes, label: str):
        files = {"chart.tgz": archive, "values": json.dumps(chart["values"], ensure_ascii=False).encode()}
        # By itself, Helm would not apply on the server what Helm 3 has installed, and then refuse to force conflicts.
        words = "upgrade --install --create-namespace --server-side=true --force-conflicts --reset-values --values=values".split()
        self.run(may, files, *words, f"--labels={label}", f"--namespace={chart['namespace']}", "--", name, "./chart.tgz")

    def run(self, may: May, files: dict[str, bytes], *words: str):
        """Runs in a new folder with these files; answers the one that is there afterwards."""
        self._download()
        with tempfile.TemporaryDirectory() as home:
            for name, data in files.items():
                Path(home, name).write_bytes(data)
            env = {**os.environ, "HOME": home, "KUBECONFIG": self._kubeconfig}
            command = ("nice", *_LIMITS, self._path, *words)
            with subprocess.Popen(command, cwd=home, env=env, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as helm:
                try:
                    said = _wait(helm, may)
                finally:
                    helm.kill()
            if helm.returncode != 0:
                raise OSError(f"helm {words[0]}: {said.split('Error: ', 1)[-1]}")
            return b"".join(each.read_bytes() for each in Path(home).iterdir() if each.is_file())

    def _download(self):
        with self._lock:
            if self._path.exists():
                return
            try:
                with urllib.request.urlopen(self._url, timeout=60) as answer:
                    data = _verified("it", answer.read(1 << 27), self._digest)
            except OSError as error:
                raise OSError(f"{self._url}: {error}") from error
            draft = Path(f"{self._path}.new")
            with draft.open("wb") as file:
                subprocess.run(("tar", "-xzO", f"linux-{_ARCH}/helm"), input=data, stdout=file, check=True)
                os.fsync(file)
            draft.chmod(0o700)
            draft.rename(self._path)


def _wait(helm: subprocess.Popen[bytes], may: May):
    """Helm's standard error, within 15 minutes. An API that is away for a moment ends no hook. OSError."""
    renewed = time.monotonic()
    for _ in range(180):
        try:
            holds, renewed = may(), time.monotonic()
        except OSError:
            holds = time.monotonic() - renewed < _WITHOUT_API
        if not holds:
            raise OSError("this replica has lost the Lease")
        try:
            return helm.communicate(timeout=5)[1].decode(errors="replace")
        except subprocess.TimeoutExpired:
            pass
    raise OSError("Helm took too long")


def _verified(what: str, data: bytes, digest: str):
    found = f"sha256:{hashlib.sha256(data).hexdigest()}"
    if found != digest:
        raise OSError(f"{what} has another digest, {found}")
    return data
`,"quorate/agent/kubelet_certificates.py":`"""
Approves the certificates by which kubelets prove who they are to API servers and to metrics-server. Kubernetes cannot: it does not
know which address is a node's own. GCE's internal DNS does, and no node can change it. Any replica approves, since all decide alike.
"""

import base64
import functools
import re
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import quote

from quorate import peers, tls
from quorate.agent import signing_request
from quorate.journal import say
from quorate.settings import Settings, node_names

_REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
_OF_KUBELETS = "fieldSelector=spec.signerName%3Dkubernetes.io%2Fkubelet-serving"
_FOREIGN = "its names are not those of its instance"
# In characters. A kubelet's has a tenth of it.
_LONGEST = 8192


class KubeletCertificates:
    def __init__(self, settings: Settings):
        self._settings = settings
        self._said: dict[str, str] = {}

    def approve(self, api: tls.Client):
        """Decides on all that is pending. No request holds up another one. OSError, ValueError."""
        instances = functools.cache(self._instances)
        earlier, self._said = self._said, {}
        for request in _pending(api):
            name = request["metadata"]["name"][:80]
            try:
                self._said[name] = self._decide(api, request, objection(request, self._settings.project, instances))
            except OSError as error:
                # 409 where another replica was faster.
                self._said[name] = f"is left for later: {error!r}"
            if self._said[name] != earlier.get(name):
                say(f"the certificate request {name!r} {self._said[name]}")

    def _decide(self, api: tls.Client, request: dict[str, Any], found: str | None):
        if found is None:
            return _answer(api, request, "Approved", "its names are those of its instance")
        # A node that was made again first asks for the address that its Node had before. Without an answer, it waits 15 minutes.
        if found == _FOREIGN and re.match(node_names(self._settings.cluster), request["spec"]["username"].split(":")[-1]):
            return _answer(api, request, "Denied", found)
        return f"is left to a person: {found}"

    def _instances(self, name: str):
        own = self._settings
        return (peers.Peer(own.name, own.zone, own.ip),) if name == own.name else peers.find(own, [name])


def objection(request: dict[str, Any], project: str, instances: Callable[[str], Iterable[peers.Peer]]):
    """Why a request is not approved; None where a node asks for names of its own instance. The signer looks at the usages. OSError."""
    spec = request["spec"]
    user = spec.get("username", "")
    # On Ubuntu, a machine that was joined by hand calls itself by its full name.
    node = re.fullmatch(r"system:node:([a-z][-a-z0-9]{0,62})(\\.[-a-z0-9.]+)?", user)
    if node is None or "system:nodes" not in spec.get("groups", []):
        return "no node has made it"
    try:
        if len(spec["request"]) > _LONGEST or not re.fullmatch(r"[-a-z0-9]+", request["metadata"]["name"]):
            raise ValueError("too long, or of an odd name")
        subject, names = signing_request.read(base64.b64decode(spec["request"]).decode())
    except ValueError:
        return "it is not as kubelets write them"
    if sorted(subject) != [f"CN={user}", "O=system:nodes"]:
        return "it is for somebody else"
    for each in instances(node[1]):
        if names <= {f"IP:{each.ip}", f"DNS:{each.name}", f"DNS:{each.name}.{each.zone}.c.{project}.internal"}:
            return None
    return _FOREIGN


def _pending(api: tls.Client):
    """Page by page: a node can make many large ones."""
    rest = ""
    while True:
        page = api.call("GET", f"{_REQUESTS}?{_OF_KUBELETS}&limit=50&continue={quote(rest)}", timeout=30)
        yield from (each for each in page["items"] if not each.get("status", {}).get("conditions"))
        if not (rest := page["metadata"].get("continue")):
            return


def _answer(api: tls.Client, request: dict[str, Any], verdict: str, why: str):
    """With the version that was read: the API refuses it where another request has taken the name since."""
    metadata = {key: request["metadata"][key] for key in ("name", "resourceVersion")}
    status = {"conditions": [{"type": verdict, "status": "True", "reason": "Quorate", "message": why}]}
    api.call("PUT", f"{_REQUESTS}/{metadata['name']}/approval", {"metadata": metadata, "status": status})
    return f"of {request['spec']['username'][:100]} is {verdict.lower()}: {why}"
`,"quorate/agent/lease.py":`"""Who of the replicas acts inside the cluster: one at a time, by a Lease (A10)."""

import threading
import time
from datetime import datetime, timezone

from quorate import tls

_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"
_NAME = "quorate-agent"
# In seconds. A holder that has not renewed it for so long is gone.
_DURATION = 120


class Lease:
    def __init__(self, holder: str):
        self._holder = holder
        self._seen = None
        self._since = 0.0
        # Threads of one replica must not take each other for another one.
        self._lock = threading.Lock()

    def hold(self, api: tls.Client):
        """Takes or renews it. False while another replica has it. OSError, ValueError."""
        with self._lock:
            return self._hold(api)

    def _hold(self, api: tls.Client):
        lease = self._read(api)
        spec = lease.get("spec", {})
        # Clocks of replicas may differ, so that only this one's counts.
        seen = (spec.get("holderIdentity"), spec.get("renewTime"))
        if seen != self._seen:
            self._seen, self._since = seen, time.monotonic()
        if seen[0] not in (None, "", self._holder) and time.monotonic() - self._since < _DURATION:
            return False
        renewed = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        lease["spec"] = {**spec, "holderIdentity": self._holder, "leaseDurationSeconds": _DURATION, "renewTime": renewed}
        try:
            if "resourceVersion" in lease["metadata"]:
                api.call("PUT", f"{_LEASES}/{_NAME}", lease)
            else:
                api.call("POST", _LEASES, lease)
            return True
        except tls.Refused as error:
            if error.status != 409:
                raise
            # Another one was faster.
            return False

    def _read(self, api: tls.Client):
        try:
            return api.call("GET", f"{_LEASES}/{_NAME}")
        except tls.Refused as error:
            if error.status != 404:
                raise
            return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": _NAME}}
`,"quorate/agent/loop.py":`"""The agent of any role: one turn after another, for ever, and at once when its metadata changes."""

import os
import threading
import time
from collections.abc import Callable
from typing import TypeVar

from quorate import metadata
from quorate.journal import say
from quorate.settings import AnnouncedMembers, parse_announced

# In seconds. GCE takes about ten guest attributes a minute from an instance.
PERIOD = float(os.environ.get("QUORATE_REPORT_SECONDS", "10"))

T = TypeVar("T")


class Loop:
    """A role's agent derives from it and says in \`_turn\` what it does."""

    def __init__(self):
        self._announced = AnnouncedMembers(frozenset(), frozenset())
        # None: not known yet.
        self._add_ons: str | None = None
        self._charts: str | None = None
        self._wake = threading.Event()
        self._due = {}
        self._said = {}
        self._threads: dict[str, threading.Thread] = {}

    def run(self):
        """For ever. Nothing that goes wrong in one turn ends it."""
        threading.Thread(target=self._watch, daemon=True).start()
        while True:
            if self._wake.wait(PERIOD):
                # A role reads its settings only now and then, and they may be the news.
                self._due.pop("settings", None)
            self._wake.clear()
            self._turn()

    def _turn(self):
        raise NotImplementedError

    def _watch(self):
        """Keeps what the metadata announces, and wakes the agent when anything of it changes."""
        etag, known = "0", None
        while True:
            try:
                attributes, etag = metadata.wait_for_change("instance/attributes", etag, 60)
                if attributes != known:
                    self._announced = parse_announced(attributes["quorate-members"])
                    self._add_ons = attributes.get("quorate-addons", "")
                    self._charts = attributes.get("quorate-charts", "")
                    known = attributes
                    self._wake.set()
            except (OSError, KeyError, ValueError):
                time.sleep(2)

    def _is_due(self, chore: str, every: float):
        now = time.monotonic()
        if now < self._due.get(chore, 0):
            return False
        self._due[chore] = now + every
        return True

    def _in_background(self, chore: str, action: Callable[[], object], every: float = 0):
        """Starts what no report may wait for, unless it still runs, or was started less than \`every\` seconds ago."""
        if (chore not in self._threads or not self._threads[chore].is_alive()) and self._is_due(chore, every):
            self._threads[chore] = threading.Thread(target=self._try, args=(chore, action), daemon=True)
            self._threads[chore].start()

    def _try(self, what: str, action: Callable[[], T]):
        """The action's result; None where it failed, which is said once for each reason."""
        try:
            result = action()
            self._said.pop(what, None)
            return result
        except Exception as error:  # pylint: disable=broad-except
            if self._said.get(what) != repr(error):
                say(f"{what}: {error!r}")
            self._said[what] = repr(error)
            return None
`,"quorate/agent/node_health.py":`"""
Tells the managed instance group whether this node works. A node that says no is made again, so only what a new instance would cure
counts: never the API, the network of pods, or a repository of packages.
"""

import ipaddress
import os
import socketserver
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler
from typing import Any

from quorate.journal import say
from quorate.program import ProgramFailed, answer, output

_PROBES = ("35.191.0.0/16", "130.211.0.0/22")
# Google's probes, and people on the node. Pods could keep the server too busy to answer these.
_ASKERS = [ipaddress.ip_network(each) for each in (*_PROBES, "127.0.0.1/32")]
_KUBELET = 10248
# In seconds, for each answer.
_PATIENCE = 8


def ailment(certificate: str):
    """What does not work; None where all does. A node without the file \`certificate\` still waits for the API, which is no fault of its own."""
    if not os.path.exists(certificate):
        return None
    try:
        with closing(HTTPConnection("127.0.0.1", _KUBELET, timeout=_PATIENCE)) as connection:
            connection.request("GET", "/healthz")
            connection.getresponse()
    except (OSError, HTTPException):
        return "the kubelet does not answer"
    try:
        status, _ = output("ctr", f"--connect-timeout={_PATIENCE}s", f"--timeout={_PATIENCE}s", "version")
    except ProgramFailed:
        status = 1
    return None if status == 0 else "containerd does not answer"


def guard_probes(port: int):
    """
    Takes probes out of connection tracking, and so out of all NAT. Otherwise whoever may create a service with \`externalIPs\`, or a pod
    with a \`hostPort\`, could divert them, and have all nodes deleted. ProgramFailed.
    """
    table, ranges = "table ip quorate_probes", ", ".join(_PROBES)
    rules = f"""{table}
delete {table}
{table} {{
  chain probes {{ type filter hook prerouting priority raw; ip saddr {{ {ranges} }} tcp dport {port} notrack; }}
  chain answers {{ type filter hook output priority raw; ip daddr {{ {ranges} }} tcp sport {port} notrack; }}
}}
"""
    answer("nft", "-f", "-", given=rules)


class HealthServer(socketserver.ThreadingTCPServer):
    """Answers each probe with what \`examine\` finds: 200, or 503 and the reason."""

    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 1024

    def __init__(self, address: tuple[str, int], examine: Callable[[], str | None]):
        class Probe(BaseHTTPRequestHandler):
            timeout = _PATIENCE

            def do_GET(self):
                found = examine()
                if found is not None:
                    say(f"unhealthy: {found}")
                self.send_response_only(200 if found is None else 503)
                self.end_headers()
                self.wfile.write(f"{found or 'ok'}\\n".encode())

        super().__init__(address, Probe)

    def verify_request(self, request: Any, client_address: Any):
        return any(ipaddress.ip_address(client_address[0]) in each for each in _ASKERS)

    def handle_error(self, request: Any, client_address: Any):
        """Probes hang up as soon as they know the status."""
`,"quorate/agent/nodes.py":`"""Node objects of replicas that are gone."""

import time
from collections.abc import Collection, Iterable
from typing import Any

from quorate.etcd.client import Member
from quorate.settings import AnnouncedMembers
from quorate.tls import Client

_SELECTOR = "labelSelector=node-role.kubernetes.io%2Fcontrol-plane"
# The Node of a new replica may appear before its name is announced. So a Node counts as gone only after so many seconds. If
# its kubelet does not report, it is not new, and the API server has already waited for it.
_PATIENCE = {"False": 300, "Unknown": 60}


class Nodes:
    def __init__(self):
        self._gone_since = {}

    def tidy(self, api: Client, members: Iterable[Member], announced: AnnouncedMembers):
        """Deletes Nodes of control planes that are neither members nor expected, and not ready. OSError, ValueError."""
        nodes = api.call("GET", f"/api/v1/nodes?{_SELECTOR}")["items"]
        found = gone(nodes, {member.name for member in members} | announced.replicas)
        now = time.monotonic()
        self._gone_since = {name: self._gone_since.get(name, now) for name in found}
        deleted = [
            name
            for name, ready in found.items()
            if name in announced.remove or now - self._gone_since[name] >= _PATIENCE[ready]
        ]
        for name in deleted:
            api.call("DELETE", f"/api/v1/nodes/{name}")
        return deleted


def gone(nodes: list[dict[str, Any]], expected: Collection[str]):
    """
    Nodes that nobody expects and that are not ready: by name, their condition Ready. That is \`Unknown\` where the kubelet
    does not report. A new replica's, which may have the same name, says \`False\`.
    """
    ready = {node["metadata"]["name"]: _readiness(node) for node in nodes}
    return {name: status for name, status in ready.items() if name not in expected and status != "True"}


def _readiness(node: dict[str, Any]):
    conditions = node.get("status", {}).get("conditions", [])
    return next((condition["status"] for condition in conditions if condition["type"] == "Ready"), "False")
`,"quorate/agent/pool_nodes.py":`"""Nodes of pools: counts them, takes the pods from those that are about to go, and forgets those that are gone."""

import re
import time
from collections.abc import Callable, Collection
from typing import Any

from quorate import peers, tls
from quorate.agent.autoscaling import Pace
from quorate.agent.lease import Lease
from quorate.journal import say
from quorate.program import ProgramFailed, answer
from quorate.settings import Settings, node_names

_NODES = "/api/v1/nodes"
# A table has a line for each Node, and not all that the cluster knows of it.
_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
# The label that says of which pool a node is.
_POOL = "quorate.dev/pool"
# The label of a Node that takes no pods because its group is about to go. Another cordon is somebody else's.
_DRAINING = "quorate.dev/draining"
# All in seconds.
_COUNT_EVERY = 15
# A managed instance group may make an instance of the same name again.
_GONE_FOR = 60
# How long one node may take before others have their turn; it has more of them.
_TURN = 45
# Pods that should have ended so long ago are on a node that is down.
_DEAD_AFTER = 60
# As many as are reported.
_MOST_PODS = 5


class PoolNodes:
    """What one replica knows of them, and does for them while it has the Lease."""

    def __init__(self, settings: Settings, lease: Lease, kubeconfig: str):
        self._settings = settings
        self._lease = lease
        self._kubeconfig = kubeconfig
        # How many of each group are ready, and until when that is believed.
        self._counted: tuple[dict[str, int] | None, float] = (None, 0)
        self._gone_since: dict[str, float] = {}
        self._drained: set[str] = set()
        self._pace = Pace()
        # Pods that did not leave a node when that was tried last, by the node's name.
        self._stuck: dict[str, list[str]] = {}
        # For each group that this replica drains: how many nodes still have pods, and which of these do not go.
        self.draining: dict[str, dict[str, Any]] = {}

    def ready(self, api: tls.Client):
        """How many nodes of each group are ready. OSError, ValueError."""
        counts, until = self._counted
        if time.monotonic() >= until:
            counts = count(_table(api, _POOL), self._settings.cluster)
            self._counted = (counts, time.monotonic() + _COUNT_EVERY)
        return counts

    def tend(self, api: tls.Client, announced: Callable[[], Collection[str]], autoscaled: bool = False):
        """
        Sees to it that nodes of the groups that are \`announced\` have no pods, one node after another, until others are. Where the
        cluster is \`autoscaled\`, it leaves time for new nodes. OSError, ValueError, ProgramFailed.
        """
        groups = announced()
        if not self._lease.hold(api):
            self.draining = {}
            return
        names = [name for name, _ in _table(api, _POOL)]
        nodes = {group: [name for name in names if group_of(name, self._settings.cluster) == group] for group in groups}
        self._mark(api, {name for names in nodes.values() for name in names})
        self._tell(nodes)
        for name in [name for group in sorted(groups) for name in nodes[group] if name not in self._drained]:
            if announced() != groups or (autoscaled and not self._pace.allows_next(api, name)):
                return
            self._stuck[name] = self._drain(api, name)
            self._tell(nodes)

    def _tell(self, nodes: dict[str, list[str]]):
        known: dict[str, dict[str, Any]] = {}
        for group, names in nodes.items():
            left = [name for name in names if name not in self._drained]
            stuck = [pod for name in left for pod in self._stuck.get(name, [])]
            known[group] = {"nodes": len(left), "pods": stuck[:_MOST_PODS]}
        self.draining = known

    def _mark(self, api: tls.Client, going: set[str]):
        """Lets no more pods come to these nodes, and again to those that were to go before."""
        marked = {name for name, _ in _table(api, _DRAINING)}
        self._drained &= marked & going
        for name in sorted(going ^ marked):
            goes = name in going
            self._stuck.pop(name, None)
            say(f"{'cordoning' if goes else 'uncordoning'} the node {name}")
            # null takes a value away.
            labels = {_DRAINING: "true" if goes else None}
            change = {"metadata": {"labels": labels}, "spec": {"unschedulable": True if goes else None}}
            api.call("PATCH", f"{_NODES}/{name}", change, content_type="application/merge-patch+json")

    def _drain(self, api: tls.Client, name: str):
        """Pods that do not leave this node. OSError."""
        if not self._lease.hold(api):
            raise OSError("another replica drains nodes now")
        waits = (f"--timeout={_TURN}s", f"--skip-wait-for-delete-timeout={_DEAD_AFTER}")
        # The node goes, whoever has left a pod there without a controller, or data.
        options = ("--ignore-daemonsets", "--delete-emptydir-data", "--force", *waits)
        try:
            answer("kubectl", "drain", name, f"--kubeconfig={self._kubeconfig}", *options)
        except ProgramFailed as error:
            return pods_in(error.said)
        say(f"the node {name} is drained")
        self._drained.add(name)
        return []

    def forget(self, api: tls.Client, draining: Collection[str]):
        """
        Deletes Nodes whose instances are gone: their pods would be waited for for ever. A kubelet that lives does not make its Node
        again, so where DNS knows no node at all, only those of groups that are \`draining\` count as gone. OSError, ValueError.
        """
        now = time.monotonic()
        nodes = [(name, status, group_of(name, self._settings.cluster)) for name, status in _table(api, _POOL)]
        silent = {name: group for name, status, group in nodes if group and status.startswith("NotReady")}
        gone = [name for name, group in silent.items() if not peers.exists(self._settings, name, group[-1])]
        ready = [(name, group[-1]) for name, status, group in nodes if group and status.startswith("Ready")]
        # The autoscaler may have taken the last node.
        witnesses = ready or [(self._settings.name, self._settings.zone[-1])]
        if gone and not any(peers.exists(self._settings, name, letter) for name, letter in witnesses):
            gone = [name for name in gone if silent[name] in draining]
        self._gone_since = {name: self._gone_since.get(name, now) for name in gone}
        for name in gone:
            if now - self._gone_since[name] >= _GONE_FOR and self._lease.hold(api):
                api.call("DELETE", f"{_NODES}/{name}")
                say(f"deleted the Node of {name}, which is gone")


def _table(api: tls.Client, label: str):
    """Name and status of each Node that has a label, such as \`Ready,SchedulingDisabled\`. OSError, ValueError."""
    path = f"{_NODES}?labelSelector={label.replace('/', '%2F')}&includeObject=None"
    rows = api.call("GET", path, accept=_TABLE).get("rows") or []
    return [(str(row["cells"][0]), str(row["cells"][1])) for row in rows]


def count(rows: list[tuple[str, str]], cluster: str):
    """How many Nodes of each group are ready, by name and status."""
    counts: dict[str, int] = {}
    for name, status in rows:
        group = group_of(name, cluster)
        if group is not None:
            counts[group] = counts.get(group, 0) + (status.split(",")[0] == "Ready")
    return counts


def group_of(node: str, cluster: str):
    """
    The managed instance group that has made a node, as people call it: \`general-b\` of CLUSTER-general-b-x7k2. None for a machine that
    somebody has joined by hand.
    """
    found = re.match(node_names(cluster), node)
    return None if found is None else found[1]


def pods_in(text: str):
    """The pods that \`kubectl drain\` says it could not evict, or waited for in vain, each with its namespace."""
    found = re.findall(r'pods?[ /]"([^"]+)" (?:-n|in namespace) "([^"]+)"', text)
    return sorted({f"{namespace}/{pod}" for pod, namespace in found})
`,"quorate/agent/signing_request.py":`"""
Reads a certificate signing request (RFC 2986). Python's library cannot, and in what openssl prints, one name can pose as several.
Whatever a kubelet would not write is refused.
"""

import base64
import ipaddress
import re

_PEM = re.compile(r"-----BEGIN CERTIFICATE REQUEST-----\\n([A-Za-z0-9+/=\\n]+)-----END CERTIFICATE REQUEST-----\\n")
# Object identifiers, in hexadecimal DER.
_FIELDS = {"550403": "CN", "55040a": "O"}
_EXTENSIONS, _ALTERNATIVE_NAMES = "2a864886f70d01090e", "551d11"
_DNS, _IP = 0x82, 0x87


def read(pem: str):
    """Its subject, such as ["O=a", "CN=b"], and its alternative names, such as {"DNS:b", "IP:10.0.0.1"}. ValueError."""
    found = _PEM.fullmatch(pem)
    if found is None:
        raise ValueError("it is not one request")
    [whole] = _values(base64.b64decode(found[1]))
    signed, _algorithm, _signature = _values(whole)
    _version, subject, _key, attributes = _values(signed)
    fields = [_values(field) for group in _values(subject) for field in _values(group)]
    names = _only(_ALTERNATIVE_NAMES, _only(_EXTENSIONS, attributes))
    return [f"{_FIELDS.get(key.hex())}={value.decode()}" for key, value in fields], {_name(*each) for each in _items(names)}


def _only(identifier: str, pairs: bytes):
    """The one value of the one pair in a list, which has to have this identifier."""
    [pair] = _values(pairs)
    key, wrapped = _values(pair)
    if key.hex() != identifier:
        raise ValueError("it asks for more than names")
    [value] = _values(wrapped)
    return value


def _name(tag: int, value: bytes):
    if tag not in (_DNS, _IP):
        raise ValueError("it has a name that is no host's")
    return f"DNS:{value.decode()}" if tag == _DNS else f"IP:{ipaddress.ip_address(value)}"


def _values(der: bytes):
    return [value for _, value in _items(der)]


def _items(der: bytes):
    """Tag and content of each element."""
    while der:
        tag, length = der[:2]
        start = 2 + max(0, length - 0x80)
        end = start + (length if length < 0x80 else int.from_bytes(der[2:start], "big"))
        if end > len(der) or length == 0x80 or tag & 0x1F == 0x1F:
            raise ValueError("it is not DER")
        yield tag, der[start:end]
        der = der[end:]
`,"quorate/agent/status.py":`"""What a replica reports, as a guest attribute."""

import time
from collections.abc import Iterable
from typing import Any

from quorate.etcd.client import Etcd, Member

ATTRIBUTE = "quorate/status"

_sequence = 0


def report(
    name: str,
    view: dict[str, Any],
    *,
    drained: bool,
    reached: bool,
    accepts_endpoint: bool,
    api_ready: bool,
    unreachable: Iterable[str] = (),
    certificate_days: int | None = None,
    disk_percent: int | None = None,
    extra_sans: Iterable[str] = (),
    etcd_servers: Iterable[str] = (),
    api_server: str | None = None,
    add_ons: Iterable[str] = (),
    granted: list[str] | None = None,
    balancers: list[str] | None = None,
    charts: dict[str, Any] | None = None,
    nodes: dict[str, int] | None = None,
    draining: dict[str, Any] | None = None,
):
    """
    The report as plain data. \`view\`: what this replica's etcd says, see \`look\`. \`unreachable\`: voters that do not answer.
    \`certificate_days\`: until the first certificate ends. \`disk_percent\`: how full the data disk is. None: not known.
    \`extra_sans\`: names that the cluster's file adds, and for which the API server answers. \`etcd_servers\`: hosts of the etcd nodes
    that it was started with. \`add_ons\`: those that are in the cluster as announced, and ready. \`nodes\`: how many nodes of each group
    are ready; None: not known. \`draining\`: of each group of nodes that this replica drains, how many nodes still have pods, and which
    pods do not go. \`granted\`: the add-ons that Google accepts. \`balancers\`: Services that a deletion waits for. \`api_server\`: the mark
    of the options that it runs with.
    """
    return {
        "name": name,
        "memberId": view["memberId"],
        "role": view["role"],
        "voters": sorted(label(member) for member in view["members"] if not member.learner),
        "learners": sorted(label(member) for member in view["members"] if member.learner),
        "alarms": list(view["alarms"]),
        "drained": drained,
        "reached": reached,
        "apiReady": api_ready,
        "acceptsEndpoint": accepts_endpoint,
        "unreachable": sorted(unreachable) if view["role"] == "leader" else [],
        "certificateDays": certificate_days,
        "diskPercent": disk_percent,
        "dataBytes": view["data_bytes"],
        "extraSans": list(extra_sans),
        "etcdServers": sorted(etcd_servers),
        "apiServer": api_server,
        "addOns": list(add_ons),
        "granted": granted,
        "balancers": balancers,
        "charts": charts,
        "nodes": nodes,
        "draining": draining or {},
        "sequence": _next(),
    }


ABSENT = {"memberId": None, "role": "none", "members": (), "alarms": (), "data_bytes": None}


def look(etcd: Etcd):
    """This member's own view of etcd: plain data, with the members as it alone knows them. OSError, ValueError."""
    status = etcd.status()
    own = {"memberId": status.id, "data_bytes": status.data_bytes}
    if status.learner:
        # A learner answers nothing but this.
        return {**ABSENT, **own, "role": "learner"}
    members = etcd.members(linearizable=False)
    role = "none"
    if any(member.id == status.id for member in members):
        role = "leader" if status.leader == status.id else "follower"
    alarms = sorted({alarm for member, alarm in etcd.alarms() if member == status.id and alarm != "NONE"})
    return {**own, "role": role, "members": members, "alarms": tuple(alarms)}


def label(member: Member):
    """A member's name; its ID while it has never started."""
    return member.name or member.id


def _next():
    """Grows with every report, over restarts too."""
    global _sequence
    _sequence = max(_sequence + 1, int(time.time() * 1000))
    return _sequence
`,"quorate/compute_engine.py":`"""Network interfaces of instances, in Compute Engine."""

import os
import urllib.error
from collections.abc import Iterable
from dataclasses import dataclass

from quorate.google_api import call
from quorate.peers import Peer

_URL = os.environ.get("QUORATE_COMPUTE_URL", "https://compute.googleapis.com").rstrip("/")


@dataclass(frozen=True)
class Interface:
    name: str
    # Changes are taken only with the current one.
    fingerprint: str
    alias_ips: tuple[str, ...]


def interface(project: str, peer: Peer):
    """An instance's first interface; None where there is no such instance. OSError, ValueError, KeyError."""
    answer = _ask("GET", _path(project, peer))
    if answer is None:
        return None
    found = answer["networkInterfaces"][0]
    ranges = [alias["ipCidrRange"] for alias in found.get("aliasIpRanges", [])]
    return Interface(found["name"], found["fingerprint"], tuple(each.removesuffix("/32") for each in ranges))


def set_alias_ips(project: str, peer: Peer, of: Interface, addresses: Iterable[str]):
    """Asks for these alias IPs, in the place of all others. It takes seconds until they are there. OSError, ValueError."""
    ranges = [{"ipCidrRange": f"{address}/32"} for address in addresses]
    body = {"fingerprint": of.fingerprint, "aliasIpRanges": ranges}
    _ask("PATCH", f"{_path(project, peer)}/updateNetworkInterface?networkInterface={of.name}", body)


def _ask(method: str, url: str, body: object | None = None):
    """The answer; None where there is no such instance. OSError with Google's words, which name a missing permission."""
    try:
        return call(method, url, body)
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return None
        raise OSError(f"Compute Engine answers {error.code}: {error.read().decode(errors='replace')[:300]}") from error


def _path(project: str, peer: Peer):
    return f"{_URL}/compute/v1/projects/{project}/zones/{peer.zone}/instances/{peer.name}"
`,"quorate/endpoint/__init__.py":'"""What on an instance follows from the kind of the cluster\'s endpoint: a module for each kind, and what they share."""\n\nfrom quorate.endpoint import external, internal, unmanaged, virtual_ip\nfrom quorate.journal import Halt\nfrom quorate.settings import Settings\n\n# By `endpoint.kind` in the cluster\'s metadata. A kind has `packets` and `answered_here`: see `external`; and the names of packages that\n# instances need for it. And it has `intake`, an object for the agent: `leads_here()` says whether the endpoint leads to this\n# instance, `is_traffic(local, peer)` whether a connection to the API\'s port at `local` came through it from somebody else,\n# `connections()` which ones did, each an expression of `ss`, `keep(used)` lets its traffic in or ends it, `accepted` is whether this\n# instance takes what is sent to it, and `needed` whether others still reach the endpoint only through this instance.\nKINDS = {"external": external, "internal": internal, "unmanaged": unmanaged, "virtualIp": virtual_ip}\n\n\ndef endpoint_of(settings: Settings):\n    """The module for the endpoint of this instance\'s cluster. Halt for a kind that is unknown here."""\n    if settings.endpoint_kind not in KINDS:\n        raise Halt(f"this version knows no endpoint of kind {settings.endpoint_kind!r}")\n    return KINDS[settings.endpoint_kind]\n',"quorate/endpoint/balancer.py":`"""HAProxy and keepalived, which serve a virtual IP on each replica: their configuration follows the cluster's members."""

import json
import os
import shutil
import time
from functools import partial
from urllib.request import urlopen

from quorate.endpoint.nft import nft
from quorate.peers import Peer, find
from quorate.program import ProgramFailed, apply_file, output, remove_file, run
from quorate.settings import Settings, read_announced
from quorate.tls import PKI

# Where HAProxys find this replica's API server, where HAProxy itself listens, and where it says that it lives.
INTAKE, FRONT, _ALIVE = 6444, 6445, 6446
# There while this replica may hold the address.
ABLE = "/run/quorate/able"
# An address that means nothing (RFC 7600): only whom keepalived has elected has it.
ELECTED = "192.0.0.8"
_TABLE = ("ip", "quorate_virtual_ip")
_RULES = "/etc/haproxy/quorate.nft"
_HAPROXY = "/etc/haproxy/quorate.cfg"
_KEEPALIVED = "/etc/keepalived/quorate.conf"
_SERVICES = {_HAPROXY: "quorate-haproxy.service", _KEEPALIVED: "quorate-keepalived.service"}
# In seconds. A replica that was replaced has its name and another address.
_LOOK_EVERY = 30


class Balancer:
    def __init__(self, settings: Settings):
        self._settings = settings
        self._members = None
        self._looked = 0.0
        # The other replicas, as far as DNS knows them.
        self.others: tuple[Peer, ...] = ()
        # Whether this replica is to get no traffic.
        self.closed = False

    def keep(self, closed: bool):
        """To be called often: brings the programs to what they should do now. OSError, ProgramFailed."""
        self.closed = closed
        if not self._begun():
            return
        self._look()
        rules = _rules(self._settings, closed)
        if nft("list", "table", *_TABLE)[0] != 0:
            # Others may flush all rules.
            remove_file(f"{_RULES}.applied")
        apply_file(_RULES, rules, partial(_load, rules))
        texts = {_HAPROXY: _haproxy(self._settings, self.others)}
        if self.others:
            texts[_KEEPALIVED] = _keepalived(self._settings, self.others)
        for path, text in texts.items():
            apply_file(path, text, partial(_reload, _SERVICES[path]))

    def works(self):
        """Whether HAProxy runs where it should."""
        return not self._begun() or is_alive()

    def _begun(self):
        return os.path.exists(f"{PKI}/ca.crt") and shutil.which("haproxy") is not None

    def _look(self):
        try:
            members = read_announced().replicas
        except (OSError, ValueError):
            return
        if members == self._members and time.monotonic() - self._looked < _LOOK_EVERY:
            return
        try:
            self.others = find(self._settings, members)
        except OSError:
            # A host that DNS does not find for a moment still exists.
            return
        self._members, self._looked = members, time.monotonic()


def is_alive():
    """Whether HAProxy on this instance answers."""
    try:
        with urlopen(f"http://127.0.0.1:{_ALIVE}/", timeout=1) as answer:
            return answer.status == 200
    except OSError:
        return False


def _load(rules: str):
    if nft("-f", "-", given=rules)[0] != 0:
        raise ProgramFailed("nft does not take the rules of the virtual IP")


def _reload(service: str):
    run("systemctl", "enable", service)
    run("systemctl", "reload-or-restart", service)


def _rules(settings: Settings, closed: bool):
    """
    Clients of the address go to HAProxy. Any HAProxy finds the API server behind a port of its own, by which its connections
    are distinguished from others; while the replica is closed, nobody is there.
    """
    to_api = f"ip daddr {settings.ip} tcp dport {INTAKE} dnat to {settings.ip}:{settings.port}"
    intake = "" if closed else f"    {to_api}\\n"
    name = " ".join(_TABLE)
    return f"""table {name}
delete table {name}
table {name} {{
  chain arriving {{
    type nat hook prerouting priority dstnat
    ip daddr {settings.endpoint} tcp dport {settings.port} dnat to {settings.ip}:{FRONT}
{intake}  }}
  chain own {{
    type nat hook output priority -100
{intake}  }}
}}
"""


def _haproxy(settings: Settings, others: tuple[Peer, ...]):
    servers = sorted([(settings.name, settings.ip), *((other.name, other.ip) for other in others)])
    lines = "".join(f"    server {name} {ip}:{INTAKE}\\n" for name, ip in servers)
    return f"""# Written by Quorate's agent.
global
    user nobody
    group nogroup

defaults
    mode tcp
    timeout connect 2s
    # Long enough for an idle \`kubectl exec\`. Connections to whoever is gone end by keepalive.
    timeout client 4h
    timeout server 4h
    option clitcpka
    option srvtcpka
    # A replica that refuses a connection is leaving: another one takes it.
    retries 3
    option redispatch 1

frontend api
    bind {settings.ip}:{FRONT}
    default_backend replicas

backend replicas
    balance leastconn
    option httpchk GET /readyz
    http-check expect status 200
    default-server check check-ssl verify required ca-file {PKI}/ca.crt inter 2s fastinter 1s fall 2 rise 2 tcp-ut 10s
{lines}
frontend alive
    mode http
    timeout client 5s
    bind 127.0.0.1:{_ALIVE}
    monitor-uri /
"""


def _interface_of(ip: str):
    """The name of the network interface with that address. ProgramFailed, ValueError."""
    links = json.loads(output("ip", "-json", "address")[1])
    found = [link["ifname"] for link in links if any(each.get("local") == ip for each in link["addr_info"])]
    if not found:
        raise ValueError(f"no interface has {ip}")
    return found[0]


def _keepalived(settings: Settings, others: tuple[Peer, ...]):
    peers = "".join(f"    {other.ip}\\n" for other in others)
    return f"""# Written by Quorate's agent.
global_defs {{
  router_id {settings.name}
  enable_script_security
  script_user root
  vrrp_version 3
  # Pods can send what they like.
  vrrp_check_unicast_src
}}
vrrp_script able {{
  script "/usr/bin/test -e {ABLE}"
  interval 1
  fall 1
  rise 1
}}
vrrp_instance api {{
  state BACKUP
  nopreempt
  interface {_interface_of(settings.ip)}
  virtual_router_id 51
  priority 100
  advert_int 0.5
  unicast_src_ip {settings.ip}
  unicast_peer {{
{peers}  }}
  virtual_ipaddress {{
    {ELECTED}/32 dev lo
  }}
  track_script {{
    able
  }}
}}
"""
`,"quorate/endpoint/closed.py":`"""Replicas that must refuse connections from a load balancer, because Quorate does not control that."""

from urllib.error import HTTPError

from quorate import metadata

_CLOSED = "instance/attributes/quorate-closed"


def is_closed(before: bool):
    """Whether this instance is; as it was before, while the metadata server does not answer."""
    try:
        return metadata.read(_CLOSED, 3) == "true"
    except HTTPError as error:
        # No such attribute: it is open.
        return before and error.code != 404
    except OSError:
        return before
`,"quorate/endpoint/connections.py":`"""Ends connections of this instance, so that clients connect again, to another replica."""

from quorate.journal import say
from quorate.program import output


def end_connections(*which: str):
    """\`which\`: an expression of \`ss\`. Where the kernel cannot do it, they end when TCP gives up; nothing waits for that."""
    ended = output("ss", "--no-header", "--tcp", "--kill", *which)[1].splitlines()
    if ended:
        say(f"ended {len(ended)} connections of the endpoint, which does not lead here any more")
`,"quorate/endpoint/draining.py":`"""
Whether traffic has left a replica: judged by what it receives. A passthrough load balancer never ends a connection, so the
kernel lists connections as open for minutes after their last packet.
"""

import math
import os
from dataclasses import dataclass

# In seconds. How long nothing new may have come before this replica counts as taken out: several health checks.
QUIET = float(os.environ.get("QUORATE_DRAINED_SECONDS", "15"))
# How long open connections may go on after that began. Clients send something every 30 s. The load balancer lets go of them
# after 60 s: they are ended before, so that clients hear of it.
DRAINING = float(os.environ.get("QUORATE_DRAINING_SECONDS", "50"))


@dataclass(frozen=True)
class Seen:
    """What has come through the endpoint from others. Counts only grow; they are None where the kernel does not count."""

    # New connections, and so health checks.
    arrivals: int | None
    # All packets.
    packets: int | None
    # Connections that the kernel lists as open.
    open: int


@dataclass(frozen=True)
class Verdict:
    # Just begun, it cannot tell yet: then it is neither drained nor serving.
    drained: bool
    serving: bool
    # How many of the open connections lead nowhere, and may be ended. In the end it is all of them. Clients that came back all at once
    # would keep the other replicas busy for seconds.
    over: int


class Draining:
    """Times are seconds of any clock that only goes forward."""

    def __init__(self, now: float, seen: Seen):
        self._seen = seen
        self._begun = now
        # As many connections were open when the last new one came.
        self._most = seen.open
        self._arrived = None
        self._heard = None

    def judge(self, now: float, seen: Seen, leads_here: bool):
        """
        To be asked often. \`leads_here\`: whether the endpoint leads to this instance, as its metadata says. While it does, no
        connection is ever over: an idle one may still have its client.
        """
        if seen.arrivals != self._seen.arrivals:
            self._arrived = now
            self._most = seen.open
        if seen.packets != self._seen.packets or (seen.packets is None and seen.open > 0):
            self._heard = now
        self._seen = seen
        quiet = now - (self._begun if self._arrived is None else self._arrived)
        silent = now - (self._begun if self._heard is None else self._heard)
        used = seen.open > 0 and silent < DRAINING
        return Verdict(
            drained=quiet >= QUIET and not used,
            serving=(self._arrived is not None and quiet < QUIET) or (self._heard is not None and used),
            over=0 if leads_here else max(0, seen.open - _may_go_on(self._most, quiet)),
        )


def _may_go_on(most: int, quiet: float):
    """How many of so many connections may still be open after so many seconds without a new one."""
    if quiet >= DRAINING:
        return 0
    return most if quiet <= QUIET else math.ceil(most * (DRAINING - quiet) / (DRAINING - QUIET))
`,"quorate/endpoint/external.py":`"""
The endpoint \`external\`: an address of the world, on an instance or on a passthrough load balancer. Its packets go to
that address; those of a load balancer that rewrites them come from outside anyway, as do health checks, which
only backends get.
"""

import ipaddress
from contextlib import contextmanager
from typing import Any

from quorate.endpoint.forwarding import Forwarding, addresses
from quorate.endpoint.route import BOOT, Route
from quorate.program import ProgramFailed
from quorate.settings import Settings

PACKAGES = ()
# Networks whose addresses are of the cluster's own network, or of nobody.
_INSIDE = [
    ipaddress.ip_network(network)
    for network in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16")
]


def packets(settings: Settings):
    """Which packets to the API's port are the endpoint's, each an expression of nftables; no packet fits two."""
    inside = ", ".join(str(network) for network in _INSIDE)
    own = ", ".join(addresses(settings))
    return (
        f"ip daddr {{ {own} }} ip saddr != {settings.pod_cidr}",
        f"ip daddr != {{ {own} }} ip saddr != {{ {inside} }}",
    )


def _is_traffic(settings: Settings, local: str, peer: str):
    if peer in (settings.ip, *addresses(settings)):
        return False
    if local in addresses(settings):
        # Pods on this instance reach it by the local route, whatever the load balancer does.
        return ipaddress.ip_address(peer) not in ipaddress.ip_network(settings.pod_cidr)
    return not _is_inside(peer)


def _way(settings: Settings, interface: dict[str, Any]):
    """
    How packets to the endpoint come to this instance, by its network interface in the metadata. \`forwarded\`: by a load
    balancer that leaves the endpoint's IP in them, so that only a local route lets them in. \`translated\`: to the instance's
    own address. None: not at all.
    """
    if any(address in interface.get("forwardedIps", []) for address in addresses(settings)):
        return "forwarded"
    external = [config.get("externalIp") for config in interface.get("accessConfigs", [])]
    return "translated" if settings.endpoint in external else None


def intake(settings: Settings):
    """Lets its traffic in, and ends it; see \`KINDS\`."""
    return Forwarding(settings, _way, _is_traffic)


@contextmanager
def answered_here(settings: Settings):
    """
    Lets this instance answer at the endpoint's address while kubeadm, which asks there, begins the cluster: nobody
    else can serve it yet, and the route to oneself through a load balancer is none to depend on (B4).
    """
    route = Route(settings.endpoint, BOOT)
    if not route.add():
        raise ProgramFailed(f"the local route of {settings.endpoint} cannot be added")
    try:
        yield
    finally:
        route.remove()


def _is_inside(address: str):
    found = ipaddress.ip_address(address)
    return found.version == 6 or any(found in network for network in _INSIDE)
`,"quorate/endpoint/forwarding.py":`"""Packets that a passthrough load balancer sends with the endpoint's IP in them: lets them in, and ends what is over."""

import json
from collections.abc import Callable
from functools import partial
from typing import Any

from quorate import metadata
from quorate.endpoint.connections import end_connections
from quorate.endpoint.route import AGENT, Route
from quorate.journal import say
from quorate.settings import Settings

_INTERFACE = "instance/network-interfaces/0/?recursive=true"


class Forwarding:
    """The intake of a kind of endpoint; see \`KINDS\`. \`way\`: how packets come here, by the interface in the metadata; None: not at all."""

    # The load balancer's other backends serve without this one.
    needed = False

    def __init__(
        self,
        settings: Settings,
        way: Callable[[Settings, dict[str, Any]], str | None],
        is_traffic: Callable[[Settings, str, str], bool],
    ):
        self.is_traffic = partial(is_traffic, settings)
        self._settings = settings
        self._ask = way
        # Until the metadata server answers, connections are left alone.
        self._way = "unknown"
        self._forwarded = []
        self._routes = {address: Route(address, AGENT) for address in addresses(settings)}
        self.accepted = True

    def leads_here(self):
        try:
            interface = json.loads(metadata.read(_INTERFACE, 3))
            self._way = self._ask(self._settings, interface)
            self._forwarded = [address for address in self._routes if address in interface.get("forwardedIps", [])]
        except (OSError, ValueError):
            pass
        return self._way is not None

    def connections(self):
        return [("src", address) for address in self._routes]

    def keep(self, used: bool):
        if self._way == "forwarded" or used:
            self._let_in()
        else:
            self._end()

    def _let_in(self):
        """The guest agent has routes too, but loses them, and removes them while open connections are still drained."""
        there = [self._add(address) for address in self._forwarded if not self._routes[address].exists()]
        self.accepted = all(there)

    def _add(self, address: str):
        there = self._routes[address].add()
        if there or self.accepted:
            say(f"{'added' if there else 'cannot add'} the local route of {address}")
        return there

    def _end(self):
        """Ends what is open at the endpoint's IPs, so that clients connect again, to another replica."""
        self.accepted = True
        for address, route in self._routes.items():
            if route.exists():
                end_connections("src", address)
                route.remove()
                # This instance's own clients may have come back in between.
                end_connections("src", address)


def addresses(settings: Settings):
    """All addresses of the endpoint."""
    return (settings.endpoint, *([settings.internal_endpoint] if settings.internal_endpoint else []))
`,"quorate/endpoint/holder.py":`"""Which replica has a virtual IP: an alias IP of its network interface, which only one can have at a time."""

import json
import os
import socket
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

from quorate import compute_engine, metadata
from quorate.endpoint.balancer import ABLE, ELECTED, FRONT, INTAKE, Balancer, is_alive
from quorate.journal import say
from quorate.peers import Peer
from quorate.program import remove_file, write_file
from quorate.settings import Settings
from quorate.tls import is_ready

_KUBELET_HEALTH, _KUBELET = 10248, 10250
_ALIASES = "instance/network-interfaces/0/ip-aliases/?recursive=true"
# In seconds. Moving the address costs more than a restart of HAProxy; and without the API server here it sends clients further.
_HAPROXY_MAY_LACK = 3
_API_MAY_LACK = 30
_CUT_OFF_MAY_LACK = 5
_ASK_AGAIN = 10
_LONGEST_CHANGE = 60
# Where two replicas do not reach each other, each believes that the other one is gone. So nobody takes the address often.
_TAKES, _WITHIN, _PAUSE = 3, 600, 300


@dataclass(frozen=True)
class View:
    """What decides about the address, as one replica sees it."""

    has_address: bool
    # Whether this replica may hold it, and whether keepalived has elected it.
    able: bool
    elected: bool
    # Whether somebody serves at the address, or did so a moment ago. Only asked of those who do not have it.
    answered: Callable[[], bool]
    # Whether another replica could serve there.
    has_successor: Callable[[], bool]


def decide(view: View):
    """\`take\` it, \`give up\`, or None: it stays where it is."""
    if view.has_address:
        return "give up" if not view.able and view.has_successor() else None
    return "take" if view.able and view.elected and not view.answered() else None


class Holder:
    """Takes the address for this replica, and gives it up."""

    def __init__(self, settings: Settings, balancer: Balancer):
        self._settings = settings
        self._balancer = balancer
        self._own = Peer(settings.name, settings.zone, settings.ip)
        # Whatever has not been seen yet counts as seen when this began.
        self._begun = time.monotonic()
        self._seen = {}
        self._taken = []
        self._probers = ThreadPoolExecutor(max_workers=9)
        self._said = None
        # Whether it leads here, as the metadata server says; and whether clients would miss this replica, closed as it is.
        self.has_address = False
        self.missed = False

    def watch(self):
        """For ever."""
        while True:
            try:
                self.turn()
                self._said = None
            except (OSError, ValueError, KeyError) as error:
                if str(error) != self._said:
                    say(f"virtual IP: {error}")
                self._said = str(error)
            time.sleep(1)

    def turn(self):
        """One look, and what follows from it. OSError, ValueError, KeyError."""
        able = self._is_able()
        if not able:
            remove_file(ABLE)
        elif not os.path.exists(ABLE):
            write_file(ABLE, "")
        self.has_address = f"{self._settings.endpoint}/32" in json.loads(metadata.read(_ALIASES, 3))
        action = decide(View(self.has_address, able, self._is_elected(), self._is_answered, self._has_successor))
        if action == "give up":
            say("gives the virtual IP up")
            self._change(self._own, False)
        elif action == "take" and not self._has_taken_often():
            self._take()
        self.missed = self._balancer.closed and len(self._balancer.others) > 0 and not self._is_answered()

    def _is_able(self):
        """Whether this replica may hold the address: it is open, and nothing that it needs is gone for long."""
        haproxy, api, kubelet, *others = self._ask(
            is_alive,
            lambda: is_ready("127.0.0.1", self._settings.port, timeout=1),
            lambda: _listens("127.0.0.1", _KUBELET_HEALTH),
            *(partial(_listens, other.ip, FRONT) for other in self._balancer.others),
        )
        # Cut off from all others, it does not serve: their etcd has a quorum without it.
        api_may_lack = _API_MAY_LACK if any(others) or not others else _CUT_OFF_MAY_LACK
        return (
            not self._balancer.closed
            and self._lately("HAProxy", haproxy, _HAPROXY_MAY_LACK)
            and self._lately("API server", api, api_may_lack)
            and self._lately("kubelet", kubelet, _API_MAY_LACK)
        )

    def _has_successor(self):
        def could_take(other: Peer):
            ready = is_ready(other.ip, INTAKE, timeout=1)
            return ready and _listens(other.ip, FRONT) and _listens(other.ip, _KUBELET)

        return any(self._ask(*(partial(could_take, other) for other in self._balancer.others)))

    def _ask(self, *questions: Callable[[], bool]):
        """The answers, in a second or a few."""
        return list(self._probers.map(lambda question: question(), questions))

    def _lately(self, what: str, is_there: bool, seconds: float):
        """Whether it was there within these seconds."""
        now = time.monotonic()
        if is_there:
            self._seen[what] = now
        return now - self._seen.get(what, self._begun) < seconds

    def _is_elected(self):
        if not self._balancer.others:
            return True
        with socket.socket() as probe:
            try:
                probe.bind((ELECTED, 0))
                return True
            except OSError:
                return False

    def _is_answered(self):
        here = self.has_address
        return here or self._lately("address", _listens(self._settings.endpoint, self._settings.port), _HAPROXY_MAY_LACK)

    def _has_taken_often(self):
        now = time.monotonic()
        self._taken = [at for at in self._taken if now - at < _WITHIN]
        return len(self._taken) >= _TAKES and now - self._taken[-1] < _PAUSE

    def _take(self):
        say(f"nobody answers at {self._settings.endpoint}: takes it")
        self._taken.append(time.monotonic())
        for other in self._balancer.others:
            try:
                self._change(other, False)
            except (OSError, ValueError, KeyError) as error:
                # It may never have had it. Where it has, Compute Engine refuses the last call.
                say(f"virtual IP: {error}")
        self._change(self._own, True)
        say(f"has {self._settings.endpoint}")

    def _change(self, peer: Peer, has: bool):
        """Lets an instance have the address or not, and waits until it is so. OSError, ValueError, KeyError."""
        address, project = self._settings.endpoint, self._settings.project
        begun, asked = time.monotonic(), float("-inf")
        while True:
            interface = compute_engine.interface(project, peer)
            if interface is None or (address in interface.alias_ips) == has:
                return
            now = time.monotonic()
            if now - begun > _LONGEST_CHANGE:
                raise TimeoutError(f"Compute Engine does not {'give' if has else 'take'} {address} {'to' if has else 'from'} {peer.name}")
            if now - asked > _ASK_AGAIN:
                kept = [each for each in interface.alias_ips if each != address]
                compute_engine.set_alias_ips(project, peer, interface, [*kept, *([address] if has else [])])
                asked = now
            time.sleep(0.5)


def _listens(host: str, port: int):
    try:
        with socket.create_connection((host, port), timeout=1):
            return True
    except OSError:
        return False
`,"quorate/endpoint/internal.py":`"""
The endpoint \`internal\`: an address of the cluster's own network, always on a passthrough load balancer. All of its packets
go to that address, those of health checks too; whatever goes to an instance's own address has not come through it.
"""

import ipaddress
from typing import Any

from quorate.endpoint.external import PACKAGES, answered_here
from quorate.endpoint.forwarding import Forwarding
from quorate.settings import Settings

__all__ = ["PACKAGES", "answered_here", "intake", "packets"]


def packets(settings: Settings):
    """Which packets to the API's port are the endpoint's, each an expression of nftables; no packet fits two."""
    return (f"ip daddr {settings.endpoint} ip saddr != {settings.pod_cidr}",)


def _is_traffic(settings: Settings, local: str, peer: str):
    if local != settings.endpoint or peer in (settings.ip, settings.endpoint):
        return False
    # Pods on this instance reach it by the local route, whatever the load balancer does.
    return ipaddress.ip_address(peer) not in ipaddress.ip_network(settings.pod_cidr)


def _way(settings: Settings, interface: dict[str, Any]):
    """How packets to the endpoint come to this instance: see \`external\`. They are never translated."""
    return "forwarded" if settings.endpoint in interface.get("forwardedIps", []) else None


def intake(settings: Settings):
    """Lets its traffic in, and ends it; see \`KINDS\`."""
    return Forwarding(settings, _way, _is_traffic)
`,"quorate/endpoint/nft.py":`"""nftables, which may not be installed yet at the first boot."""

from quorate.program import ProgramFailed, output


def nft(*words: str, given: str = ""):
    """(status, output) of a command; it has failed where there is no such program."""
    try:
        return output("nft", *words, given=given)
    except (OSError, ProgramFailed):
        return 1, ""
`,"quorate/endpoint/route.py":`"""A local route: packets that a passthrough load balancer sends to the endpoint's IP are taken only while there is one."""

import json

from quorate.program import output

# The agent's route, and the one of \`boot\` while it begins a cluster. Neither is the guest agent's, whose protocol is 66.
AGENT = 81
BOOT = 82


class Route:
    """
    The route of one owner, who is known by a number. Its metric is that number too, so that routes of several owners lie
    side by side. It is on \`lo\`: whoever restarts the network of the real interface removes what is there.
    """

    def __init__(self, address: str, owner: int):
        self._owner = str(owner)
        self._address = f"{address}/32"
        self._words = ("local", f"{address}/32", "dev", "lo", "table", "local", "proto", self._owner, "metric", self._owner)

    def exists(self):
        status, text = output("ip", "-j", "route", "show", "to", "exact", self._address, "table", "local", "proto", self._owner)
        return status == 0 and bool(json.loads(text or "[]"))

    def add(self):
        """Whether it is there now."""
        return output("ip", "route", "replace", *self._words)[0] == 0

    def remove(self):
        output("ip", "route", "delete", *self._words)
`,"quorate/endpoint/traffic.py":`"""Traffic that comes through the endpoint to this instance's API server: measures it, and lets the kind of endpoint act on it."""

import ipaddress
import json
import time
from collections.abc import Callable

from quorate.endpoint import endpoint_of
from quorate.endpoint.connections import end_connections
from quorate.endpoint.draining import Draining, Seen
from quorate.endpoint.nft import nft
from quorate.settings import Settings

_ESTABLISHED = "01"


class Traffic:
    """Counts packets in the kernel, where not one is missed, and looks at the connections that are open."""

    def __init__(self, settings: Settings):
        self._settings = settings
        self._intake = endpoint_of(settings).intake(settings)
        self._ports: list[int] = []
        self._draining = Draining(time.monotonic(), self._see())

    @property
    def accepted(self):
        """Whether this instance takes the packets that a load balancer sends to it."""
        return self._intake.accepted

    def look(self):
        """To be called often. (drained, serving): nothing comes any more, and nothing is open that is used; the contrary."""
        leads_here = self._intake.leads_here()
        seen = self._see()
        verdict = self._draining.judge(time.monotonic(), seen, leads_here)
        if verdict.over:
            last = self._ports[verdict.over - 1]
            for which in self._intake.connections():
                end_connections(*which, "and", "dport", "le", f":{last}")
        self._intake.keep(seen.open > verdict.over)
        return verdict.drained and not self._intake.needed, verdict.serving

    def _see(self):
        counts = self._count()
        if counts is None:
            # Not yet, or not any more: others may flush all rules.
            self._install()
            counts = self._count()
        arrivals, packets = counts or (None, None)
        self._ports = self._open_connections()
        return Seen(arrivals, packets, len(self._ports))

    def _install(self):
        from_others = [
            f'iifname != "lo" tcp dport {self._settings.port} {packets}'
            for packets in endpoint_of(self._settings).packets(self._settings)
        ]
        new = "tcp flags & (syn | ack) == syn"
        counted = "\\n".join(
            f'    {packets} counter name "all_packets"\\n    {packets} {new} counter name "arrivals"'
            for packets in from_others
        )
        rules = f"""
table inet quorate
delete table inet quorate
table inet quorate {{
  counter arrivals {{ }}
  counter all_packets {{ }}
  chain input {{
    type filter hook input priority -150; policy accept;
{counted}
  }}
}}
"""
        nft("-f", "-", given=rules)

    def _count(self):
        """(new connections, packets) since the kernel counts; None while it does not."""
        status, text = nft("-j", "list", "counters", "table", "inet", "quorate")
        if status != 0:
            return None
        found = [entry["counter"] for entry in json.loads(text)["nftables"] if "counter" in entry]
        counters = {counter["name"]: int(counter["packets"]) for counter in found}
        return (counters["arrivals"], counters["all_packets"]) if len(counters) == 2 else None

    def _open_connections(self):
        """The clients' ports of all connections that are open, in order."""
        texts = []
        for path in ("/proc/net/tcp", "/proc/net/tcp6"):
            try:
                with open(path, encoding="ascii") as file:
                    texts.append(file.read())
            except FileNotFoundError:
                continue
        return sorted(port for text in texts for port in connections(text, self._settings.port, self._intake.is_traffic))


def connections(table: str, port: int, is_traffic: Callable[[str, str], bool]):
    """
    Of the connections to a port in a table of \`/proc/net/tcp\` or \`tcp6\`, the peers' ports of those that are traffic, by their local
    address and their peer's.
    """
    ports: list[int] = []
    for line in table.splitlines()[1:]:
        _, local, remote, state = line.split()[:4]
        address, local_port = _parse(local)
        peer, peer_port = _parse(remote)
        if state == _ESTABLISHED and local_port == port and is_traffic(address, peer):
            ports.append(peer_port)
    return ports


def _parse(text: str):
    address, port = text.split(":")
    raw = b"".join(bytes.fromhex(address[at : at + 8])[::-1] for at in range(0, len(address), 8))
    found = ipaddress.ip_address(raw)
    return str(getattr(found, "ipv4_mapped", None) or found), int(port, 16)
`,"quorate/endpoint/unmanaged.py":`"""
The endpoint \`unmanaged\`: a load balancer of somebody else's, which connects to the instance's own address. Nobody can tell it
to leave a replica out. So a replica that is closed refuses its connections, health checks too: it sends clients elsewhere,
while connections that are open go on for a while.
"""

import ipaddress
from contextlib import contextmanager, suppress

from quorate.endpoint.closed import is_closed
from quorate.endpoint.nft import nft
from quorate.journal import say
from quorate.program import ProgramFailed, read_existing, write_file
from quorate.settings import Settings

PACKAGES = ()
_HOSTS = "/etc/hosts"
_TABLE = ("inet", "quorate_closed")
_OWN_API = ("ip", "quorate_own_api")
_MARK = "# quorate: this replica asks its own API server"


def packets(settings: Settings):
    """Which packets to the API's port are the endpoint's, each an expression of nftables; no packet fits two."""
    return (f"ip saddr {_ranges(settings)}",)


class Intake:
    """Refuses the load balancer's connections while this instance is closed; see \`KINDS\`."""

    # Its packets need no route, and it knows the others.
    accepted, needed = True, False

    def __init__(self, settings: Settings):
        self._settings = settings
        self._closed = False

    def is_traffic(self, local: str, peer: str):
        address = ipaddress.ip_address(peer)
        ranges = [ipaddress.ip_network(network) for network in self._settings.allowed]
        return peer != self._settings.ip and any(address in network for network in ranges)

    def leads_here(self):
        self._closed = is_closed(self._closed)
        return not self._closed

    def connections(self):
        return [("sport", "=", f":{self._settings.port}", "and", "(", *_peers(self._settings), ")")]

    def keep(self, _: bool):
        # Without it, the way through the load balancer is left.
        with suppress(ProgramFailed):
            _answer_here(self._settings)
        refusing = nft("list", "table", *_TABLE)[0] == 0
        if self._closed and not refusing:
            nft("-f", "-", given=_refusal(self._settings))
            say("refuses new connections from the load balancer")
        if refusing and not self._closed:
            nft("delete", "table", *_TABLE)
            say("takes connections from the load balancer again")


def intake(settings: Settings):
    """Lets its traffic in, and ends it; see \`KINDS\`."""
    return Intake(settings)


@contextmanager
def answered_here(settings: Settings):
    """Lets this instance answer at the endpoint, where kubeadm asks while it begins the cluster. That stays so. ProgramFailed."""
    _answer_here(settings)
    yield


def _answer_here(settings: Settings):
    """kube-proxy asks at the endpoint, and the load balancer may not know any replica yet (B4). ProgramFailed."""
    if not _is_address(settings.endpoint):
        _write_hosts(f"{settings.ip} {settings.endpoint} {_MARK}\\n")
    elif nft("list", "table", *_OWN_API)[0] != 0 and nft("-f", "-", given=_diversion(settings))[0] != 0:
        raise ProgramFailed("nft cannot lead this instance to its own API server")


def _diversion(settings: Settings):
    """Not a local route: the load balancer may connect from the same address, and needs its answers."""
    return f"""
table {" ".join(_OWN_API)} {{
  chain output {{
    type nat hook output priority -110; policy accept;
    ip daddr {settings.endpoint} tcp dport {settings.port} dnat to {settings.ip}
  }}
}}
"""


def _refusal(settings: Settings):
    """Before the chain that counts: what is refused is no traffic."""
    new = "tcp flags & (syn | ack) == syn"
    return f"""
table {" ".join(_TABLE)} {{
  chain input {{
    type filter hook input priority -160; policy accept;
    tcp dport {settings.port} ip saddr {_ranges(settings)} {new} reject with tcp reset
  }}
}}
"""


def _write_hosts(line: str):
    try:
        hosts = read_existing(_HOSTS)
        if line not in hosts:
            write_file(_HOSTS, f"{hosts.rstrip()}\\n{line}", 0o644)
    except OSError as error:
        raise ProgramFailed(f"{_HOSTS} cannot be written: {error}") from error


def _is_address(host: str):
    try:
        return ipaddress.ip_address(host) is not None
    except ValueError:
        return False


def _ranges(settings: Settings):
    return f"{{ {', '.join(settings.allowed)} }}"


def _peers(settings: Settings):
    words = [word for network in settings.allowed for word in ("or", "dst", network)]
    return words[1:]
`,"quorate/endpoint/virtual_ip.py":`"""
The endpoint \`virtualIp\`: an address of the cluster's own network that one replica holds. HAProxy there sends its clients to all
replicas that are ready and open. Whoever keepalived has elected takes the address when nobody answers at it.
"""

import threading

from quorate.endpoint import external
from quorate.endpoint.balancer import FRONT, INTAKE, Balancer
from quorate.endpoint.closed import is_closed
from quorate.endpoint.connections import end_connections
from quorate.endpoint.holder import Holder
from quorate.journal import say
from quorate.program import ProgramFailed
from quorate.settings import Settings

PACKAGES = ("haproxy", "keepalived")
# Until the cluster has begun, its first replica answers without HAProxy.
answered_here = external.answered_here


def packets(settings: Settings):
    """Which packets to the API's port are the endpoint's, each an expression of nftables; no packet fits two."""
    return (f"ct original proto-dst {INTAKE}",)


class Intake:
    """Takes part in HAProxy's work while this instance is open; see \`KINDS\`."""

    def __init__(self, settings: Settings):
        self._settings = settings
        self._closed = False
        self._said: str | None = None
        self._balancer = Balancer(settings)
        self._holder = Holder(settings, self._balancer)
        self._watch = threading.Thread(target=self._holder.watch, daemon=True)

    @property
    def accepted(self):
        return self._balancer.works()

    @property
    def needed(self):
        return self._holder.has_address or self._holder.missed

    def is_traffic(self, local: str, peer: str):
        return any(peer == other.ip for other in self._balancer.others)

    def leads_here(self):
        self._closed = is_closed(self._closed)
        return not self._closed or self._holder.has_address

    def connections(self):
        others = [word for other in self._balancer.others for word in ("or", "dst", other.ip)]
        return [("sport", "=", f":{self._settings.port}", "and", "(", *others[1:], ")")]

    def keep(self, _: bool):
        try:
            self._balancer.keep(self._closed)
            self._said = None
        except (OSError, ProgramFailed, ValueError) as error:
            if repr(error) != self._said:
                say(f"HAProxy and keepalived: {error!r}")
            self._said = repr(error)
        if not self._watch.is_alive():
            self._watch.start()
        if self._closed and not self._holder.has_address:
            # The address has gone, and their clients with it.
            end_connections("sport", "=", f":{FRONT}")


def intake(settings: Settings):
    """Lets its traffic in, and ends it; see \`KINDS\`."""
    return Intake(settings)
`,"quorate/etcd/__init__.py":`"""etcd on an instance: its data disk and whose that is, its client, its membership and who may change it."""
`,"quorate/etcd/admission.py":`"""Whether etcd may take this replica as a new member."""

from collections.abc import Sequence

from quorate.etcd import disk
from quorate.etcd.client import Member, member_at
from quorate.etcd.identity import Identity
from quorate.journal import Halt, Wait
from quorate.settings import Settings


def wait_for_turn(settings: Settings, identity: Identity, peer: str, wait: Wait):
    """Until etcd may take this replica. Halt where it has a member of this name or address that is not ours (R9)."""
    while True:
        members = member_at(peer).members()
        reason = conflicting_member(members, settings.name, settings.ip, identity.phase == "join-begun", disk.etcd_has_data())
        if reason is not None:
            raise Halt(reason)
        learners = [member for member in members if member.learner and member.host != settings.ip]
        if not learners:
            return
        wait.because(f"etcd is busy with the learner {learners[0].name or learners[0].id}")


def conflicting_member(members: Sequence[Member], name: str, ip: str, begun: bool, has_data: bool):
    """
    Why a member in etcd's list keeps this replica from joining; None when none does. \`begun\`: this very instance has
    begun to join before, and may go on with its own membership: with its data, or as a learner that never started.
    """
    for member in members:
        if name != member.name and ip != member.host:
            continue
        never_started = member.learner and member.name == ""
        if begun and ip == member.host and (has_data or never_started):
            continue
        return f"etcd has a member {member.id} of this name or address already, and its data is not on this data disk"
    if has_data and not any(ip == member.host for member in members):
        return "etcd has removed this replica's member: it needs a fresh data disk to be one again"
    return None
`,"quorate/etcd/apart.py":`"""etcd on nodes of its own: two CAs, and who has which. Nodes have the one of servers, replicas the one of clients."""

import json

from quorate.journal import Halt, Wait, say
from quorate.program import read_existing, read_file, remove_file, write_file
from quorate.secret_manager import Secrets
from quorate.tls import PKI

SERVERS_CA = f"{PKI}/etcd/ca"
# A folder of kubeadm's kind, where the CA that it knows as etcd's is the one of clients.
CLIENTS = "/var/lib/quorate/etcd-clients"
CLIENTS_CA = f"{CLIENTS}/etcd/ca"
# Both CAs: API servers are clients, and so are the nodes' own agents.
TRUSTED = f"{PKI}/etcd/clients.crt"
_FIRST = "1"
# What each secret holds, and where that is on instances that may read it. \`etcdca\` comes last: it says that both are there.
_FILES = {
    "etcdclientca": {"clients.crt": f"{CLIENTS_CA}.crt", "clients.key": f"{CLIENTS_CA}.key", "servers.crt": f"{SERVERS_CA}.crt"},
    "etcdca": {"servers.crt": f"{SERVERS_CA}.crt", "servers.key": f"{SERVERS_CA}.key", "clients.crt": f"{CLIENTS_CA}.crt"},
}


def are_stored(secrets: Secrets):
    """Whether a node has stored the CAs of this cluster's etcd."""
    return secrets.read("etcdca", _FIRST) is not None


def upload(secrets: Secrets):
    """Puts both CAs into Secret Manager. Halt where another one has begun the cluster."""
    if not are_stored(secrets):
        say("storing etcd's CAs in Secret Manager")
        for secret, files in _FILES.items():
            secrets.add(secret, json.dumps({name: read_existing(path) for name, path in files.items()}))
    stored = json.loads(secrets.read("etcdca", _FIRST) or "{}")
    if stored.get("servers.crt") != read_file(f"{SERVERS_CA}.crt"):
        raise Halt("another instance has begun this cluster's etcd in the meantime")


def forget_clients_key():
    """The first node has made it for the replicas. Until that node is a member, a boot that goes on needs it."""
    remove_file(f"{CLIENTS_CA}.key")


def restore(secrets: Secrets, secret: str, wait: Wait, version: str = _FIRST):
    """Writes what a secret holds, once the first node has put it there."""
    while (text := secrets.read(secret, version)) is None:
        wait.because(f"the first etcd node has not stored its CAs yet: there is no {secret}")
    stored = json.loads(text)
    for name, path in _FILES[secret].items():
        write_file(path, stored[name], 0o644 if name.endswith(".crt") else 0o600)


def trust_clients():
    """Writes the CAs from which a node's clients have their certificates."""
    write_file(TRUSTED, read_existing(f"{CLIENTS_CA}.crt") + read_existing(f"{SERVERS_CA}.crt"), 0o644)
`,"quorate/etcd/client.py":`"""etcd through its JSON gateway, with kubeadm's certificates."""

import base64
import os
import urllib.parse
from dataclasses import dataclass
from typing import Any

from quorate.tls import PKI, Client

PORT = 2379
PEER_PORT = 2380
_CERTIFICATES = os.environ.get("QUORATE_ETCD_CERTIFICATES", f"{PKI}/etcd")


@dataclass(frozen=True)
class Member:
    # 16 hexadecimal digits.
    id: str
    # Empty until it has started for the first time.
    name: str
    learner: bool
    host: str
    # Where clients reach it; empty until it has started for the first time.
    client_url: str = ""


@dataclass(frozen=True)
class Status:
    id: str
    # 16 zeros without a leader.
    leader: str
    learner: bool
    errors: tuple[str, ...]
    # What its database takes on the disk.
    data_bytes: int


class Etcd:
    """One member's view of its cluster. Every call may raise OSError, and ValueError for an odd answer."""

    def __init__(self, url: str, certificate: str = f"{_CERTIFICATES}/healthcheck-client"):
        self._client = Client(url, f"{_CERTIFICATES}/ca.crt", f"{certificate}.crt", f"{certificate}.key")

    def members(self, linearizable: bool = True, timeout: float = 5):
        """All members; as this member alone knows them where it need not be linearizable."""
        answer = self._call("cluster/member/list", {"linearizable": linearizable}, timeout)
        return tuple(_member(entry) for entry in answer.get("members", []))

    def status(self, timeout: float = 2):
        answer = self._call("maintenance/status", {}, timeout)
        return Status(
            id=_hex(answer["header"]["member_id"]),
            leader=_hex(answer.get("leader", "0")),
            learner=answer.get("isLearner", False),
            errors=tuple(answer.get("errors", [])),
            data_bytes=int(answer.get("dbSize", "0")),
        )

    def alarms(self):
        """(member ID, alarm) of each alarm that is raised."""
        answer = self._call("maintenance/alarm", {"action": "GET"})
        return tuple((_hex(each["memberID"]), each.get("alarm", "NONE")) for each in answer.get("alarms", []))

    def add_learner(self, host: str):
        """Adds a member that has no vote yet, at an instance's address."""
        self._call("cluster/member/add", {"peerURLs": [peer_url(host)], "isLearner": True}, timeout=15)

    def promote(self, member_id: str):
        """Gives a learner its vote. OSError while it has not caught up."""
        self._call("cluster/member/promote", {"ID": str(int(member_id, 16))}, timeout=15)

    def remove(self, member_id: str):
        self._call("cluster/member/remove", {"ID": str(int(member_id, 16))}, timeout=15)

    def move_leader(self, member_id: str):
        """Hands leadership over; only the leader can."""
        self._call("maintenance/transfer-leadership", {"targetID": str(int(member_id, 16))}, timeout=15)

    def put(self, key: str, value: str, seconds: int):
        """Writes a value that is gone after some seconds unless it is written again."""
        lease = self._call("lease/grant", {"TTL": str(seconds)})["ID"]
        self._call("kv/put", {"key": _base64(key), "value": _base64(value), "lease": lease})

    def values(self, prefix: str):
        """Values by key, of all keys that begin with \`prefix\`."""
        end = prefix[:-1] + chr(ord(prefix[-1]) + 1)
        answer = self._call("kv/range", {"key": _base64(prefix), "range_end": _base64(end)})
        return {_text(each["key"]): _text(each.get("value", "")) for each in answer.get("kvs", [])}

    def has(self, key: str):
        """Whether there is a value of this key."""
        return self._call("kv/range", {"key": _base64(key), "countOnly": True}).get("count", "0") != "0"

    def _call(self, path: str, body: dict[str, Any], timeout: float = 5):
        answer = self._client.call("POST", f"/v3/{path}", body, timeout)
        if not isinstance(answer, dict):
            raise ValueError(f"etcd answered {answer!r}")
        return answer


def member_at(host: str):
    """The member that listens for clients at \`host\`."""
    return Etcd(f"https://{host}:{PORT}")


def peer_url(host: str):
    """Where other members reach the one at \`host\`."""
    return f"https://{host}:{PEER_PORT}"


def _member(entry: dict[str, Any]):
    peer = (entry.get("peerURLs") or [""])[0]
    return Member(
        id=_hex(entry["ID"]),
        name=entry.get("name", ""),
        learner=entry.get("isLearner", False),
        host=urllib.parse.urlparse(peer).hostname or "",
        client_url=next((url for url in entry.get("clientURLs", []) if "127.0.0.1" not in url), ""),
    )


def _hex(number: int | str):
    return format(int(number), "016x")


def _base64(text: str):
    return base64.b64encode(text.encode()).decode()


def _text(encoded: str):
    return base64.b64decode(encoded).decode()
`,"quorate/etcd/disk.py":`"""The data disk: formatted once, when nothing at all is on it, and mounted."""

import os

from quorate.journal import Halt, Wait, say
from quorate.program import output, read_file, run, write_file

DEVICE = os.environ.get("QUORATE_DATA_DISK", "/dev/disk/by-id/google-etcd")
MOUNT = "/var/lib/quorate-etcd"
# etcd's data: not the mount point itself, so that etcd never takes an unmounted folder for an empty disk.
DATA = f"{MOUNT}/data"
_FORMATTING = "/var/lib/quorate/formatting"


def mount_data_disk():
    """Mounts the data disk, and lets its file system fill it. Halt where something else is on it."""
    wait = Wait()
    while not os.path.exists(DEVICE):
        wait.because(f"there is no {DEVICE} yet")
    if os.path.ismount(MOUNT):
        return
    # A format that was cut short may go on: the disk was empty when it began.
    if read_file(_FORMATTING) is not None or _is_blank():
        write_file(_FORMATTING, DEVICE)
        say("formatting the data disk")
        run("mkfs.ext4", "-q", "-F", "-m", "0", "-L", "quorate-etcd", DEVICE)
        os.remove(_FORMATTING)
    os.makedirs(MOUNT, mode=0o700, exist_ok=True)
    run("mount", "-o", "noatime", DEVICE, MOUNT)
    os.chmod(MOUNT, 0o700)
    grow()


def grow():
    """Lets the file system fill a disk that has grown; nothing to do otherwise."""
    output("resize2fs", os.path.realpath(DEVICE))


def percent_used():
    """How full the data disk is; None while it is not mounted. OSError."""
    if not os.path.ismount(MOUNT):
        return None
    disk = os.statvfs(MOUNT)
    return round(100 * (1 - disk.f_bavail / disk.f_blocks))


def etcd_has_data():
    return os.path.isdir(f"{DATA}/member")


def is_empty():
    """Whether nothing was ever written to the mounted disk."""
    return set(os.listdir(MOUNT)) <= {"lost+found"}


def _is_blank():
    # Low-level probing: nothing cached. Status 2 and no text is blkid's way to say that it finds nothing.
    status, found = output("blkid", "--probe", "--output", "export", DEVICE)
    if status == 2 and not found.strip():
        return True
    if status == 0 and "TYPE=ext4" in found.split():
        return False
    raise Halt(f"the data disk holds something that Quorate did not write: {' '.join(found.split()) or status}")
`,"quorate/etcd/identity.py":`"""Whose data disk it is, and how far its instance has come: written on the disk, and on the boot disk beside it."""

import json
from collections.abc import Iterable

from quorate.etcd import disk, manifest
from quorate.journal import Halt, say
from quorate.program import read_file, write_file
from quorate.settings import Settings

# In this order. \`claimed\`: nothing has been done yet. \`member\`: etcd has data, and this instance only ever boots.
PHASES = ("claimed", "init-begun", "join-begun", "member")
_ON_DISK = f"{disk.MOUNT}/identity.json"
_ON_BOOT_DISK = "/var/lib/quorate/identity.json"


class Identity:
    """One instance's claim of one data disk, or of its boot disk alone."""

    def __init__(self, owner: dict[str, str], phase: str, places: Iterable[str]):
        self._owner = owner
        self._places = tuple(places)
        self.phase = phase

    def advance(self, phase: str):
        """Remembers how far this replica has come."""
        assert PHASES.index(phase) >= PHASES.index(self.phase)
        self.phase = phase
        text = json.dumps({**self._owner, "phase": phase}, indent=2) + "\\n"
        for place in self._places:
            write_file(place, text)
        say(f"this replica is now: {phase}")


def claim(settings: Settings):
    """
    The identity that this instance and its mounted data disk agree on (R9). Halt where they do not: another cluster's
    disk, an old disk under a new instance, an empty disk where data was.
    """
    owner = _owner(settings)
    on_disk, on_boot_disk = _read(_ON_DISK), _read(_ON_BOOT_DISK)
    reason = refusal(owner, on_disk, on_boot_disk, disk.is_empty())
    if reason is not None:
        raise Halt(reason)
    # The data disk first: this function knows what a crash in between looks like.
    identity = Identity(owner, "claimed" if on_disk is None else on_disk["phase"], (_ON_DISK, _ON_BOOT_DISK))
    if on_disk != on_boot_disk or on_disk is None:
        identity.advance(identity.phase)
    return identity


def claim_boot_disk(settings: Settings):
    """The identity of an instance without a data disk. Its boot disk goes with it, and so can be no other one's."""
    found = _read(_ON_BOOT_DISK)
    return Identity(_owner(settings), (found or {}).get("phase", "claimed"), (_ON_BOOT_DISK,))


def is_etcd_settled():
    """
    Whether etcd is there to stay. While the first replica begins a cluster, it is restarted once, and nobody may rely on it before.
    Of a member, the manifest says nothing about that: \`kubeadm upgrade\` rewrites it.
    """
    return (_read(_ON_BOOT_DISK) or {}).get("phase") == "member" or manifest.is_settled()


def _owner(settings: Settings):
    return {
        "project": settings.project,
        "cluster": settings.cluster,
        "replica": settings.name,
        "instance": settings.instance_id,
    }


def refusal(owner: dict[str, str], on_disk: dict[str, str] | None, on_boot_disk: dict[str, str] | None, empty: bool):
    """Why this instance may not use its data disk; None when it may. Both identities may be None."""
    if on_disk is None:
        if on_boot_disk is not None:
            return "the data disk is another one than before: it does not know this instance, which had begun already"
        return None if empty else "the data disk holds files, but does not say whose they are"
    for key in ("project", "cluster", "replica"):
        if on_disk.get(key) != owner[key]:
            return f"the data disk belongs to {key} {on_disk.get(key)!r}, and this is {owner[key]!r}"
    if on_disk.get("instance") != owner["instance"]:
        return "the data disk belongs to an earlier instance of this name: a new member needs a fresh disk"
    if on_boot_disk is None and on_disk.get("phase") != "claimed":
        return "the boot disk is new, but the data disk is in use already"
    return None


def _read(path: str):
    text = read_file(path)
    if text is None:
        return None
    try:
        value = json.loads(text)
        return value if isinstance(value, dict) and value.get("phase") in PHASES else {}
    except ValueError:
        return {}
`,"quorate/etcd/leader.py":`"""What the member that leads etcd does: at most one safe change at a time."""

import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor

from quorate.etcd.client import Etcd, Member, member_at
from quorate.etcd.membership import View, decide, unknown_members
from quorate.journal import say
from quorate.settings import AnnouncedMembers

# What each agent tells the others. Outside of what Kubernetes keeps in etcd.
_SERVING = "/quorate/serving/"


class Leader:
    def __init__(self, name: str, at: Callable[[str], Etcd] = member_at):
        self._name = name
        self._at = at
        self._answered = {}
        self._reported = None
        # Names of the voters that gave no answer when this member last led.
        self.unreachable = ()

    def publish(self, etcd: Etcd, serving: bool):
        """Tells the leader that this replica gets traffic; silence for a minute says that it does not."""
        if serving:
            etcd.put(_SERVING + self._name, "true", 60)

    def act(self, etcd: Etcd, own_id: str, announced: AnnouncedMembers, idle: bool):
        """Makes the change that is due, if this member leads. The members as etcd has agreed on them. OSError, ValueError."""
        members = etcd.members()
        view = self._view(etcd, members, own_id, announced, idle)
        self._report_unknown_members(view)
        action = decide(view)
        if action is None:
            return members
        subject = action.subject
        say(f"{action.kind} {subject.name or subject.host} ({subject.id}): {action.reason}")
        if action.kind == "hand-over":
            etcd.move_leader(subject.id)
            return members
        etcd.remove(subject.id)
        left = etcd.members()
        if any(member.id == subject.id for member in left):
            raise ValueError(f"etcd still lists {subject.id}")
        return left

    def _view(self, etcd: Etcd, members: tuple[Member, ...], own_id: str, announced: AnnouncedMembers, idle: bool):
        answers = self._ask(members, own_id)
        self.unreachable = tuple(
            member.name for member in members if not member.learner and member.id not in answers and member.id != own_id
        )
        now = time.monotonic()
        self._answered = {
            member.id: now if member.id in answers else self._answered.get(member.id, now) for member in members
        }
        serving = {key.removeprefix(_SERVING) for key in etcd.values(_SERVING)} if idle else set()
        return View(
            members=members,
            leader=own_id,
            announced=announced.members,
            remove=announced.remove,
            healthy=frozenset(
                {own_id} | {id for id, status in answers.items() if status.leader == own_id and not status.errors}
            ),
            silent={member.id: now - self._answered[member.id] for member in members if member.learner},
            idle=idle,
            serving=frozenset(serving),
        )

    def _ask(self, members: Iterable[Member], own_id: str):
        """Each other member's status, by ID, of those that answer as who they should be."""
        others = [member for member in members if member.id != own_id]
        with ThreadPoolExecutor(max_workers=8) as pool:
            found = pool.map(self._status, others)
        return {member.id: status for member, status in zip(others, found) if status and status.id == member.id}

    def _status(self, member: Member):
        try:
            return self._at(member.host).status()
        except (OSError, ValueError, KeyError):
            return None

    def _report_unknown_members(self, view: View):
        found = ", ".join(f"{member.name or member.host} ({member.id})" for member in unknown_members(view))
        if found and found != self._reported:
            say(f"etcd has unknown members: {found}")
        self._reported = found
`,"quorate/etcd/manifest.py":`"""Small changes of the manifests that kubeadm has written."""

import re

from quorate.program import end, is_running, read_existing, read_file, run, write_file

MANIFESTS = "/etc/kubernetes/manifests"
ETCD = f"{MANIFESTS}/etcd.yaml"


def is_settled():
    """Whether etcd's manifest says that its cluster exists."""
    text = read_file(ETCD)
    return text is not None and existing(text) == text


def join_existing_cluster():
    """
    Tells etcd that its cluster exists. kubeadm's first replica says that it is new: rebooted with an empty disk it
    would serve an empty cluster. An etcd that runs is restarted at once: the kubelet would do that for a changed manifest at a
    time of its own, minutes later, when the others may need this one.
    """
    text = read_existing(ETCD)
    changed = existing(text)
    if changed == text:
        return
    if is_running("etcd"):
        run("systemctl", "stop", "kubelet")
        end("etcd")
        write_file(ETCD, changed)
        run("systemctl", "start", "kubelet")
    else:
        write_file(ETCD, changed)


def existing(text: str):
    if "--initial-cluster-state=" in text:
        return re.sub(r"--initial-cluster-state=\\w+", "--initial-cluster-state=existing", text)
    return re.sub(r"(?m)^(\\s+)(- --initial-cluster=.*)$", r"\\1\\2\\n\\1- --initial-cluster-state=existing", text)
`,"quorate/etcd/membership.py":`"""What the leader may change in etcd's membership: pure decisions (R1, R2, R12)."""

from collections.abc import Collection
from dataclasses import dataclass, field

from quorate.etcd.client import Member

# A learner whose peer has been silent for so long never becomes a voter.
SILENCE = 600


@dataclass(frozen=True)
class View:
    """What the leader knows at one moment."""

    members: tuple[Member, ...]
    leader: str
    # Names, as Terraform has announced them to this replica.
    announced: frozenset[str]
    remove: frozenset[str]
    # IDs of the members that answer and see the same leader.
    healthy: frozenset[str]
    # Seconds for which a learner's peer has not answered, by member ID.
    silent: dict[str, float] = field(default_factory=dict)
    # Whether this replica gets no traffic, and the names of those that say that they do.
    idle: bool = False
    serving: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Action:
    # remove or hand-over.
    kind: str
    # The member to remove, or the one that is to lead.
    subject: Member
    reason: str


def decide(view: View):
    """The one change to make now, or None."""
    learner = next((member for member in view.members if member.learner and _may_reap(member, view)), None)
    if learner is not None:
        return Action("remove", learner, "a learner that is not wanted, or never came to life")
    if any(member.learner for member in view.members):
        return None
    if not unknown_members(view):
        for member in sorted(view.members, key=lambda each: (each.id in view.healthy, each.name)):
            if _is_named(member, view) and may_remove(member, view):
                return _removal(member, view)
    return _handover_when_idle(view)


def unknown_members(view: View):
    """Members that nobody has named: they are reported, and never removed. A learner gets its name when it starts."""
    named = view.announced | view.remove
    return [member for member in view.members if member.name not in named and (member.name or not member.learner)]


def may_remove(member: Member, view: View):
    """Whether the healthy voters that stay are a quorum of those that stay (R2)."""
    stay = [other for other in _voters(view) if other.id != member.id]
    healthy = [other for other in stay if other.id in view.healthy]
    return len(stay) > 0 and len(healthy) >= len(stay) // 2 + 1


def _removal(member: Member, view: View):
    if member.id != view.leader:
        return Action("remove", member, "Terraform names it for removal")
    # Whoever leads next removes it.
    heir = _heir(view, {other.name for other in _voters(view)})
    return None if heir is None else Action("hand-over", heir, "the leader itself is to go")


def _handover_when_idle(view: View):
    """A leader that gets no traffic, while others do, may be about to stop: it hands over to one that serves (R12)."""
    heir = _heir(view, view.serving) if view.idle else None
    return None if heir is None else Action("hand-over", heir, "this replica gets no traffic")


def _heir(view: View, names: Collection[str]):
    able = [
        member
        for member in _voters(view)
        if member.id != view.leader
        and member.id in view.healthy
        and member.name in names
        and not _is_named(member, view)
    ]
    return min(able, key=lambda member: member.name, default=None)


def _may_reap(member: Member, view: View):
    return _is_named(member, view) or view.silent.get(member.id, 0) >= SILENCE


def _is_named(member: Member, view: View):
    # Lists reach replicas one after another: who is in both is a member still.
    return member.name in view.remove and member.name not in view.announced


def _voters(view: View):
    return [member for member in view.members if not member.learner]
`,"quorate/google_api.py":`"""Calls of Google's APIs with the rights of the instance's service account."""

import json
import urllib.error
import urllib.request
from typing import Any

from quorate import metadata


def call(method: str, url: str, body: object | None = None) -> Any:
    """The answer, as JSON. urllib.error.HTTPError, OSError, ValueError."""
    try:
        token = metadata.token()
    except urllib.error.HTTPError as error:
        # Its 404 says nothing of what was asked for.
        raise OSError(f"no access token: {error}") from error
    return call_with(token, method, url, body)


def call_with(token: str | None, method: str, url: str, body: object | None) -> Any:
    """The same with somebody else's access token, or with none."""
    headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {token}"} if token else {})}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.loads(answer.read())
`,"quorate/journal.py":`"""What a replica says, on its serial console and in its system log."""

import time

# The exit status of a program that has ended with \`Halt\`. quorate-boot.service tries again after every other failure.
NEEDS_HELP = 78


class Halt(Exception):
    """The replica may not go on; a person, or another replica's plan, has to put it right first."""


def say(line: str):
    print(f"quorate: {line}", flush=True)


class Wait:
    """Pauses that grow, and a line whenever the reason to wait is a new one."""

    def __init__(self, longest: float = 15.0):
        self._longest = longest
        self._pause = 0.5
        self._reason = None

    def because(self, reason: str):
        if reason != self._reason:
            say(f"waiting: {reason}")
            self._reason = reason
        time.sleep(self._pause)
        self._pause = min(self._longest, self._pause * 1.5)
`,"quorate/kubeadm/__init__.py":`"""What kubeadm does: its configuration and commands, beginning and joining a cluster, keys and their renewal."""
`,"quorate/kubeadm/api_certificate.py":`"""The API server's certificate, with the names that the cluster's file adds. The server takes another one without a restart."""

import functools
import json
import os
import re
import ssl

from quorate.journal import say
from quorate.kubeadm.commands import Kubeadm
from quorate.program import ProgramFailed, output, read_file, write_file
from quorate.settings import Settings
from quorate.tls import PKI

_CERTIFICATE = f"{PKI}/apiserver.crt"
_FILES = (_CERTIFICATE, f"{PKI}/apiserver.key")
# The names that were added when it was issued: it does not tell which are kubeadm's own.
_ADDED = "/var/lib/quorate/extra-sans.json"


def is_current(settings: Settings):
    """Whether there is a certificate, and it was issued with the names that the cluster's file adds now."""
    return os.path.exists(_CERTIFICATE) and (read_file(_ADDED) or "[]") == _text(settings)


def issue(kubeadm: Kubeadm, settings: Settings):
    """Issues it again unless it is current. ProgramFailed, OSError."""
    if is_current(settings):
        return
    say("issuing the API server's certificate")
    # kubeadm keeps what it finds. The certificate goes first: where it is missing, the next attempt issues both.
    _rename({path: _kept(path) for path in _FILES})
    try:
        kubeadm.init_phase("certs", "apiserver")
    except (OSError, ProgramFailed):
        # The API server could not start again without them.
        _rename({_kept(path): path for path in _FILES})
        raise
    write_file(_ADDED, _text(settings))


def names_served(settings: Settings):
    """Those of the names that the cluster's file adds for which this replica's API server answers now. OSError, ValueError."""
    if not settings.extra_sans:
        return []
    names = _names_in(ssl.get_server_certificate(("127.0.0.1", settings.port), timeout=3))
    return [name for name in settings.extra_sans if name in names]


@functools.lru_cache(maxsize=4)
def _names_in(certificate: str):
    status, text = output("openssl", "x509", "-noout", "-ext", "subjectAltName", given=certificate)
    if status != 0:
        raise ValueError("this is no certificate")
    return frozenset(re.findall(r"(?:DNS|IP Address):([^,\\s]+)", text))


def _kept(path: str):
    """Where a file waits until there is another one."""
    return f"{path}.old"


def _rename(files: dict[str, str]):
    for path, other in files.items():
        if os.path.exists(path):
            os.rename(path, other)


def _text(settings: Settings):
    return json.dumps(list(settings.extra_sans))
`,"quorate/kubeadm/api_options.py":`"""
The cluster file's options for this replica's API server (docs/decisions/0073). They are the container's \`args\`, which come after
kubeadm's \`command\`. Their files are in a folder that is named by their hash, the mark: so a process shows what it runs with.
"""

import base64
import fcntl
import hashlib
import json
import re
from typing import Any

from quorate.journal import say
from quorate.kubeadm import people, workers
from quorate.kubeadm.configuration import API_SERVER, POLICIES, REPLICA_PATCHES
from quorate.program import command_lines, read_existing, read_file, write_file
from quorate.settings import Settings, read_add_ons
from quorate.tls import PKI

# Bodies of these hold secrets, whatever the other rules ask for.
_NO_BODIES = {
    "level": "Metadata",
    "resources": [{"resources": ["secrets", "serviceaccounts/token"]}, {"group": "authentication.k8s.io", "resources": ["tokenreviews"]}],
}


def follow(settings: Settings):
    """Gives the API server its options: in its manifest, and as a patch for one that kubeadm has yet to write. OSError, ValueError."""
    mark = hashlib.sha256(settings.api_server.encode()).hexdigest()[:16] if settings.api_server else None
    # Boot and agent both come here.
    with open("/run/quorate-api-options.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        args: list[str] = []
        if mark is not None:
            # Nodes are there from the start: an API server reads the file again only while all its issuers answer.
            admission = read_add_ons().get(workers.ADD_ON)
            nodes = None if admission is None else workers.with_accounts(settings, admission)
            authentication = workers.authentication(read_existing(f"{POLICIES}/authentication.yaml"), nodes)
            args = prepare(json.loads(settings.api_server), authentication, f"{POLICIES}/{mark}")
        patch = {"spec": {"containers": [{"name": "kube-apiserver", "args": args}]}}
        _keep(f"{REPLICA_PATCHES}/kube-apiserver.json", json.dumps(patch))
        manifest = read_file(API_SERVER)
        if manifest and _mark_in(manifest) != mark:
            write_file(API_SERVER, _with_args(manifest, args))
            say("the API server restarts with other options")


def prepare(options: dict[str, Any], authentication: str, folder: str):
    """Writes the files of these options, and answers the arguments. \`authentication\`: the API server's file without people. OSError."""
    known = json.loads(authentication[authentication.index("\\n{") :])
    files = {"authentication-config": {**known, "jwt": people.authenticators(options.get("issuers", []), known.get("jwt", []))}}
    if "auditRules" in options:
        rules = [_NO_BODIES, *options["auditRules"]]
        files["audit-policy-file"] = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"], "rules": rules}
    if "auditWebhook" in options:
        files["audit-webhook-config-file"] = _kubeconfig(options["auditWebhook"])
    for name, content in files.items():
        _keep(f"{folder}/{name}.json", json.dumps(content, indent=2, ensure_ascii=False))
    arguments = {**options.get("extraArgs", {}), **{name: f"{folder}/{name}.json" for name in files}}
    return [f"--{name}={value}" for name, value in arguments.items()]


def in_use(settings: Settings):
    """The mark of the options that the API server runs with; None without any."""
    marks = {_mark_in(" ".join(words)) for words in command_lines("kube-apiserver") if f"--advertise-address={settings.ip}" in words}
    return "several" if len(marks) > 1 else next(iter(marks), None)


def _kubeconfig(webhook: dict[str, str]):
    """The webhook can know API servers by a certificate that they have anyway, so that no secret has to travel."""
    ca = base64.b64encode(webhook.get("certificateAuthority", "").encode()).decode()
    client = f"{PKI}/apiserver-kubelet-client"
    return {
        "clusters": [{"name": "audit", "cluster": {"server": webhook["url"], "certificate-authority-data": ca}}],
        "users": [{"name": "audit", "user": {"client-certificate": f"{client}.crt", "client-key": f"{client}.key"}}],
        "contexts": [{"name": "audit", "context": {"cluster": "audit", "user": "audit"}}],
        "current-context": "audit",
    }


def _with_args(manifest: str, args: list[str]):
    start = f"  - args: {json.dumps(args)}\\n    command:" if args else "  - command:"
    changed, count = re.subn(r"(?ms)^  - (?:args:.*?^    )?command:$", lambda _: start, manifest)
    if count != 1:
        raise ValueError("the API server's manifest is not as kubeadm writes it")
    return changed


def _mark_in(text: str):
    found = re.search(rf"--authentication-config={POLICIES}/(\\w+)/", text)
    return None if found is None else found[1]


def _keep(path: str, text: str):
    if read_file(path) != text:
        write_file(path, text)
`,"quorate/kubeadm/away.py":`"""etcd on nodes of its own, as a replica sees it: a client with a certificate, which follows the list of nodes."""

import os
import re
from collections.abc import Callable

from quorate.etcd import apart
from quorate.etcd.client import Etcd
from quorate.etcd.identity import Identity, claim_boot_disk
from quorate.journal import Wait, say
from quorate.kubeadm.commands import answer, command
from quorate.kubeadm.configuration import API_SERVER, etcd_urls, local_etcd, node_documents
from quorate.kubeadm.renewal import attempt
from quorate.program import ProgramFailed, command_lines, read_existing, read_file, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings, current_settings
from quorate.tls import PKI, expires_within

CERTIFICATES = ()
_CERTIFICATE = "apiserver-etcd-client"
_MARGIN_DAYS = 90


def claimed(settings: Settings):
    """How far this replica has come."""
    return claim_boot_disk(settings)


def prepare(settings: Settings, wait: Wait):
    """
    Gets the CA of etcd's clients, and issues this replica's certificate, until an etcd node accepts it: a first node that died while
    it stored its CAs has left one that the next one does not know.
    """
    secrets = Secrets(settings.project, settings.cluster)
    while True:
        apart.restore(secrets, "etcdclientca", wait, "latest")
        issue_certificate(settings)
        if any(_says(node, lambda etcd: bool(etcd.members())) for node in _nodes(settings)):
            return
        if current_settings().etcd_servers != settings.etcd_servers:
            raise ProgramFailed("the list of etcd nodes has changed meanwhile")
        # It may be of a CA that is gone.
        _remove(f"{PKI}/{_CERTIFICATE}.crt")
        wait.because("no etcd node accepts this replica yet")


def holds_cluster(settings: Settings):
    """Whether etcd has a cluster that was initialised once. Then one replica is enough to bring its API back."""
    return any(_says(node, lambda etcd: etcd.has("/registry/configmaps/kube-system/kubeadm-config")) for node in _nodes(settings))


def has_joined(_: Identity):
    """Nobody waits for this replica's vote."""
    return False


def admit(_: Settings, __: Identity, ___: str, ____: Wait):
    """It becomes no member."""


def settle(settings: Settings):
    """Once the API server's manifest is there, and at each boot: its certificate may have ended while the replica was off."""
    attempt(lambda: issue_certificate(settings))
    follow(settings)


def follow(settings: Settings):
    """Lets the API server know the etcd nodes that there are now: kubeadm goes by those of the cluster's first day."""
    text = read_file(API_SERVER)
    if text is None:
        return
    changed = re.sub(r"--etcd-servers=\\S*", f"--etcd-servers={','.join(etcd_urls(settings))}", text)
    if changed != text:
        say(f"the API server gets to know the etcd nodes {', '.join(settings.etcd_servers)}")
        write_file(API_SERVER, changed)


def issue_certificate(settings: Settings):
    """Issues the API server's certificate for etcd where it has none, or one that is near its end. The server reloads it by itself."""
    if not expires_within(read_file(f"{PKI}/{_CERTIFICATE}.crt") or "", _MARGIN_DAYS):
        return
    for end in ("crt", "key"):
        _remove(f"{apart.CLIENTS}/{_CERTIFICATE}.{end}")
    documents = node_documents(settings, local_etcd(settings, {}), apart.CLIENTS)
    answer(command(("init", "phase", "certs", _CERTIFICATE), documents))
    for end, mode in (("key", 0o600), ("crt", 0o644)):
        write_file(f"{PKI}/{_CERTIFICATE}.{end}", read_existing(f"{apart.CLIENTS}/{_CERTIFICATE}.{end}"), mode)


def servers_in_use(settings: Settings):
    """Hosts of the etcd nodes that the API server which runs now was started with."""
    for words in command_lines("kube-apiserver"):
        urls = next((word for word in words if word.startswith("--etcd-servers=")), "")
        return re.findall(rf"//([^/,]+)\\.c\\.{re.escape(settings.project)}\\.internal:", urls)
    return []


def _nodes(settings: Settings):
    return [Etcd(url, f"{PKI}/{_CERTIFICATE}") for url in etcd_urls(settings)]


def _says(node: Etcd, question: Callable[[Etcd], bool]):
    try:
        return question(node)
    except (OSError, ValueError):
        return False


def _remove(path: str):
    if os.path.exists(path):
        os.remove(path)
`,"quorate/kubeadm/beside.py":`"""etcd beside the API server: what a replica does for its member when it comes up. \`away\` does the same where there is none."""

from quorate.etcd import disk, manifest
from quorate.etcd.admission import wait_for_turn
from quorate.etcd.identity import Identity, claim
from quorate.journal import Wait
from quorate.settings import Settings

# kubeadm's names of what has to be issued before a replica can ask etcd anything.
CERTIFICATES = ("etcd-healthcheck-client",)


def claimed(settings: Settings):
    """Whose data disk this is, and how far its replica has come. Halt."""
    disk.mount_data_disk()
    return claim(settings)


def prepare(_: Settings, __: Wait):
    """Nothing: kubeadm makes what a member of its own needs."""


def holds_cluster(_: Settings):
    """Where no replica is alive, no member of etcd is."""
    return False


def has_joined(identity: Identity):
    """Whether an earlier attempt came so far that etcd has data here: then its member is this replica's own."""
    return identity.phase == "join-begun" and disk.etcd_has_data()


def admit(settings: Settings, identity: Identity, peer: str, wait: Wait):
    """Until etcd may take this replica. Halt."""
    wait_for_turn(settings, identity, peer, wait)


def settle(_: Settings):
    """Once the API server's manifest is there."""
    manifest.join_existing_cluster()
`,"quorate/kubeadm/commands.py":`"""kubeadm on this instance: its commands, and the administrator's configuration that it writes."""

import json
import os
import re
import shlex
from collections.abc import Sequence
from typing import Any

from quorate.etcd.client import PEER_PORT, PORT
from quorate.etcd.disk import DATA
from quorate.kubeadm.configuration import ADMIN, NODE_KUBELET, NODE_PATCHES, init_documents, join_documents, node_join_documents
from quorate.program import ProgramFailed, output, read_existing, run, write_file
from quorate.settings import Settings

_SUPER_ADMIN = "/etc/kubernetes/super-admin.conf"
_KUBELET, _CONTROLLER_MANAGER, _SCHEDULER = 10250, 10257, 10259
RENEWAL = ["kubeadm", "certs", "renew", "all"]


class Kubeadm:
    """The commands for one cluster."""

    def __init__(self, settings: Settings, etcd_token: str):
        self._settings = settings
        self._etcd_token = etcd_token

    def init_phase(self, *phase: str, endpoint: str | None = None):
        """Runs one phase of init alone; without \`endpoint\`, for the cluster's own."""
        documents = self._init(endpoint or self._settings.endpoint, self._settings.extra_sans)
        answer(command(("init", "phase", *phase), documents))

    def init(self, resumed: bool, skipped: Sequence[str] = ()):
        # The token that init would print has no place on a serial console.
        flags = ["--skip-token-print", f"--skip-phases={','.join(['show-join-command', *skipped])}"]
        run(*command(("init",), self._init(self._settings.endpoint), [*flags, *self._flags("INIT", resumed)]))

    def join(self, resumed: bool):
        run(*command(("join",), join_documents(self._settings), self._flags("JOIN", resumed)))

    def join_as_node(self, discovery: str, resumed: bool):
        """\`discovery\`: the path of a kubeconfig with what the API servers are known by, and rights to join."""
        write_file(f"{NODE_PATCHES}/kubeletconfiguration+merge.json", json.dumps(NODE_KUBELET))
        run(*command(("join",), node_join_documents(self._settings, discovery), self._flags("JOIN", resumed)))

    def finish_join(self):
        """Goes on after etcd was joined: kubeadm must not wait for this replica's etcd before it lets the kubelet start it."""
        flags = [*self._flags("JOIN", resumed=True), "--skip-phases=check-etcd,kubelet-start"]
        run(*command(("join",), join_documents(self._settings), flags))

    def renewal(self):
        """The command that renews all certificates. It asks the cluster which they are, which may be down."""
        if not self._settings.etcd_servers:
            return RENEWAL
        # By itself kubeadm takes etcd to run here, and cannot renew what another CA has signed.
        return command(tuple(RENEWAL[1:]), self._init(self._settings.endpoint))

    def kubeconfig(self, user: str, group: str):
        """The text of a kubeconfig with a new certificate, which the CA on this disk issues: no server is asked."""
        flags = [f"--client-name={user}", f"--org={group}"]
        return answer(command(("kubeconfig", "user"), self._init(self._settings.endpoint), flags))

    def _init(self, endpoint: str, extra_sans: Sequence[str] = ()):
        # \`init\` itself goes without them: it keeps its configuration in the cluster, whose later replicas could not join
        # once their certificates lack a name of then.
        return init_documents(self._settings, self._etcd_token, endpoint, extra_sans)

    def _flags(self, command: str, resumed: bool):
        flags = shlex.split(os.environ.get(f"QUORATE_KUBEADM_{command}_FLAGS", ""))
        # Some of the etcd nodes may still be on their way, and one of them is enough.
        ignored = ["ExternalEtcdVersion"] if self._settings.etcd_servers else []
        ignored += _left_behind(self._settings) if resumed else []
        return [*flags, f"--ignore-preflight-errors={','.join(ignored)}"] if ignored else flags


def use_local_api(settings: Settings):
    """Lets admin.conf name this replica's own API server: nothing here depends on reaching itself through the endpoint."""
    text = read_existing(ADMIN)
    write_file(ADMIN, re.sub(r"(?m)^(\\s+server:).*$", rf"\\1 https://{settings.ip}:{settings.port}", text))
    # It passes by every authorization; whoever needs it can make it again from the CA.
    if os.path.exists(_SUPER_ADMIN):
        os.remove(_SUPER_ADMIN)


def command(words: tuple[str, ...], documents: list[dict[str, Any]], flags: Sequence[str] = ()):
    """A command of kubeadm that reads these documents, which are written for it."""
    path = f"/var/lib/quorate/kubeadm-{words[0]}.yaml"
    write_file(path, "\\n---\\n".join(json.dumps(document, indent=2) for document in documents) + "\\n")
    return ["kubeadm", *words, "--config", path, *flags]


def answer(arguments: list[str]):
    """What a command writes; nothing of it is printed. ProgramFailed."""
    status, text = output(*arguments)
    if status != 0:
        raise ProgramFailed(f"{' '.join(arguments)} ended with status {status}: {text[-500:]}")
    return text


def _left_behind(settings: Settings):
    """kubeadm's names for its objections to what an earlier attempt has left: files, and programs that run. No others."""
    files = [f"{name}.conf" for name in ("kubelet", "bootstrap-kubelet")]
    files += ["pki/ca.crt"]
    files += [f"manifests/{name}.yaml" for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd")]
    ports = (settings.port, _KUBELET, _CONTROLLER_MANAGER, _SCHEDULER, PORT, PEER_PORT)
    return [
        *(f"FileAvailable-{_in_name(f'/etc/kubernetes/{file}')}" for file in files),
        *(f"Port-{port}" for port in ports),
        f"DirAvailable-{_in_name(DATA)}",
    ]


def _in_name(path: str):
    return path.replace("/", "-")
`,"quorate/kubeadm/configuration.py":`"""What kubeadm is configured with. JSON throughout, which is YAML too."""

from collections.abc import Sequence
from typing import Any

from quorate.etcd.client import PORT
from quorate.etcd.disk import DATA
from quorate.kubeadm.image_credentials import KUBELET_FLAGS
from quorate.settings import Settings
from quorate.tls import PKI

API_VERSION = "kubeadm.k8s.io/v1beta4"
ADMIN = "/etc/kubernetes/admin.conf"
# What the API server encrypts at rest, and how.
ENCRYPTION = f"{PKI}/encryption.json"
POLICIES = "/etc/kubernetes/quorate"
API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml"
# What is each replica's own, and so not in the configuration that the cluster keeps (api_options.py).
REPLICA_PATCHES = "/var/lib/quorate/replica-patches"
# How the kubelet of a node of a pool differs from those of replicas: workloads need the time to end that etcd needs there.
NODE_PATCHES = "/var/lib/quorate/patches"
NODE_KUBELET = {"shutdownGracePeriodCriticalPods": "15s"}
_AUDIT = "/var/log/kubernetes/audit"
# New replicas wait in line for etcd, which takes one learner at a time; large data takes long to copy.
_TIMEOUTS = {
    "controlPlaneComponentHealthCheck": "10m0s",
    "kubeletHealthCheck": "5m0s",
    "kubernetesAPICall": "5m0s",
    "etcdAPICall": "15m0s",
    "tlsBootstrap": "15m0s",
    "discovery": "5m0s",
}


def init_documents(settings: Settings, etcd_token: str, endpoint: str, extra_sans: Sequence[str] = ()):
    """
    The documents that \`kubeadm init\` reads. \`endpoint\` is the address that admin.conf will name, \`extra_sans\` are more names
    and addresses for the API server's certificate.
    """
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "InitConfiguration",
            # Replicas join without a token; this one, which kubeadm insists on making, ends soon.
            "bootstrapTokens": [{"ttl": "10m0s"}],
            "localAPIEndpoint": _local_endpoint(settings),
            "nodeRegistration": _registration(settings),
            "patches": {"directory": REPLICA_PATCHES},
            "timeouts": _TIMEOUTS,
        },
        cluster_configuration(settings, etcd_token, endpoint, extra_sans),
        {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "cgroupDriver": "systemd",
            # Kubelets ask the cluster's CA for what their clients know them by (agent/kubelet_certificates.py).
            "serverTLSBootstrap": True,
            "shutdownGracePeriod": "60s",
            "shutdownGracePeriodCriticalPods": "45s",
        },
        {
            "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
            "kind": "KubeProxyConfiguration",
            # As the kernel has it on machines with 4 GB and more; by default, kube-proxy would lower that.
            "conntrack": {"min": 262144},
        },
    ]


def join_documents(settings: Settings):
    """The documents that \`kubeadm join\` reads: it goes by the server and the rights that admin.conf names."""
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "JoinConfiguration",
            "discovery": {"file": {"kubeConfigPath": ADMIN}},
            "controlPlane": {"localAPIEndpoint": _local_endpoint(settings)},
            "nodeRegistration": _registration(settings),
            "patches": {"directory": REPLICA_PATCHES},
            "timeouts": _TIMEOUTS,
        }
    ]


def node_join_documents(settings: Settings, discovery: str):
    """The same for a node of a pool."""
    labels = [
        # Without the number that a pool has which has taken the place of another one.
        f"quorate.dev/pool={settings.pool.split('-')[0]}",
        *filter(None, [settings.node_labels]),
    ]
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "JoinConfiguration",
            "discovery": {"file": {"kubeConfigPath": discovery}},
            "nodeRegistration": _registration(settings, labels),
            "patches": {"directory": NODE_PATCHES},
            "timeouts": _TIMEOUTS,
        }
    ]


def cluster_configuration(settings: Settings, etcd_token: str, endpoint: str, extra_sans: Sequence[str]):
    """The settings of the whole cluster, which kubeadm keeps in it and later replicas read there (A8, B5)."""
    api_server = {
        "audit-log-maxage": "30",
        "audit-log-maxbackup": "10",
        "audit-log-maxsize": "100",
        "audit-log-path": f"{_AUDIT}/audit.log",
        "audit-policy-file": f"{POLICIES}/audit-policy.yaml",
        "authentication-config": f"{POLICIES}/authentication.yaml",
        "encryption-provider-config": ENCRYPTION,
        # Clients that stay connected for ever would never come back to a replica that was away.
        "goaway-chance": "0.001",
        "kubelet-certificate-authority": f"{PKI}/ca.crt",
        "profiling": "false",
        # The load balancer must have seen /readyz fail before connections are refused.
        "shutdown-delay-duration": "20s",
    }
    return {
        "apiVersion": API_VERSION,
        "kind": "ClusterConfiguration",
        "clusterName": settings.cluster,
        "kubernetesVersion": f"v{settings.kubernetes_version}",
        "controlPlaneEndpoint": f"{endpoint}:{settings.port}",
        "networking": {"podSubnet": settings.pod_cidr, "serviceSubnet": settings.service_cidr},
        "apiServer": {
            "certSANs": [settings.endpoint, "127.0.0.1", "localhost", *extra_sans],
            "extraArgs": _arguments(api_server),
            "extraVolumes": [
                {"name": "quorate-policies", "hostPath": POLICIES, "mountPath": POLICIES, "readOnly": True},
                {"name": "quorate-audit", "hostPath": _AUDIT, "mountPath": _AUDIT, "pathType": "DirectoryOrCreate"},
            ],
        },
        "controllerManager": {"extraArgs": _arguments({"profiling": "false"})},
        "scheduler": {"extraArgs": _arguments({"profiling": "false"})},
        # Cluster and member IDs derive from the token: without it they are the same in every cluster.
        "etcd": _external_etcd(settings) if settings.etcd_servers else local_etcd(settings, {"initial-cluster-token": etcd_token}),
    }


def local_etcd(settings: Settings, arguments: dict[str, str]):
    """A member on this instance, whose program gets these arguments besides."""
    return {
        "local": {
            "dataDir": DATA,
            # The project's own registry has each release. kubeadm would run the one that it was made with.
            "imageRepository": "gcr.io/etcd-development",
            "imageTag": f"v{settings.etcd_version}",
            "extraArgs": _arguments({"quota-backend-bytes": str(8 * 1024**3), **arguments}),
            # Where API servers find a node, whatever address it has.
            "serverCertSANs": [f"{settings.name}.{settings.zone}.c.{settings.project}.internal"],
        }
    }


def etcd_urls(settings: Settings):
    """Where an API server finds etcd that does not run beside it."""
    return [f"https://{host}.c.{settings.project}.internal:{PORT}" for host in settings.etcd_servers]


def _external_etcd(settings: Settings):
    return {
        "external": {
            "endpoints": etcd_urls(settings),
            "caFile": f"{PKI}/etcd/ca.crt",
            "certFile": f"{PKI}/apiserver-etcd-client.crt",
            "keyFile": f"{PKI}/apiserver-etcd-client.key",
        }
    }


def node_documents(settings: Settings, etcd: dict[str, Any], folder: str | None = None):
    """What phases of \`kubeadm init\` read that have to do with etcd alone. \`folder\`: where its certificates are."""
    return [
        {
            "apiVersion": API_VERSION,
            "kind": "InitConfiguration",
            "localAPIEndpoint": _local_endpoint(settings),
            "nodeRegistration": _registration(settings),
        },
        {
            "apiVersion": API_VERSION,
            "kind": "ClusterConfiguration",
            "kubernetesVersion": f"v{settings.kubernetes_version}",
            "certificatesDir": folder or PKI,
            "etcd": etcd,
        },
    ]


def _arguments(values: dict[str, str]):
    return [{"name": name, "value": value} for name, value in sorted(values.items())]


def _local_endpoint(settings: Settings):
    return {"advertiseAddress": settings.ip, "bindPort": settings.port}


def _registration(settings: Settings, labels: Sequence[str] = ()):
    """A kubelet says itself what a cloud controller manager would: no Node waits for one (docs/decisions/0071)."""
    place = [f"topology.kubernetes.io/region={settings.region}", f"topology.kubernetes.io/zone={settings.zone}"]
    arguments = {
        "provider-id": f"gce://{settings.project}/{settings.zone}/{settings.name}",
        "node-labels": ",".join([*place, *labels]),
        **({"register-with-taints": settings.node_taints} if settings.node_taints else {}),
        **(KUBELET_FLAGS if settings.pool else {}),
    }
    return {"name": settings.name, "criSocket": "unix:///run/containerd/containerd.sock", "kubeletExtraArgs": _arguments(arguments)}
`,"quorate/kubeadm/etcd_node.py":`"""A member of etcd on an instance of its own: kubeadm makes its certificates and its static pod, a kubelet without a cluster runs it."""

import json
import os
import secrets as random

from quorate import peers
from quorate.etcd import apart, disk, manifest
from quorate.etcd.admission import wait_for_turn
from quorate.etcd.client import member_at, peer_url
from quorate.etcd.identity import Identity
from quorate.journal import Halt, Wait, say
from quorate.kubeadm.commands import answer, command
from quorate.kubeadm.configuration import local_etcd, node_documents
from quorate.program import run, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings, read_announced

_KUBELET = "/var/lib/kubelet"
_CERTIFICATES = ("etcd-server", "etcd-peer", "etcd-healthcheck-client")


def configure_kubelet():
    """A kubelet that belongs to no cluster: it runs what is in the folder of manifests, and answers nobody but this instance."""
    settings = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "address": "127.0.0.1",
        "authentication": {"anonymous": {"enabled": False}, "webhook": {"enabled": False}},
        "authorization": {"mode": "AlwaysAllow"},
        "cgroupDriver": "systemd",
        "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
        "shutdownGracePeriod": "60s",
        "shutdownGracePeriodCriticalPods": "45s",
        "staticPodPath": manifest.MANIFESTS,
    }
    write_file(f"{_KUBELET}/config.yaml", json.dumps(settings, indent=2) + "\\n")
    # The package's unit would have it look for an API server.
    write_file(f"{_KUBELET}/kubeadm-flags.env", "KUBELET_KUBECONFIG_ARGS=\\n")


def begin(settings: Settings, identity: Identity):
    """The first node: makes both CAs, stores them, and begins a new cluster. Halt, ProgramFailed."""
    secrets = Secrets(settings.project, settings.cluster)
    if identity.phase != "init-begun":
        if apart.are_stored(secrets):
            raise Halt("the secret etcdca has a version: the cluster is initialised already")
        identity.advance("init-begun")
    make_cas(settings)
    apart.upload(secrets)
    issue_certificates(settings)
    say("beginning a new etcd cluster")
    if not os.path.exists(manifest.ETCD):
        write_static_pod(settings, {"initial-cluster-token": f"{settings.cluster}-{random.token_hex(8)}"})
    run("systemctl", "start", "kubelet")
    _wait_for_vote(settings, Wait())
    manifest.join_existing_cluster()
    identity.advance("member")


def join(settings: Settings, identity: Identity):
    """Every later node: becomes a learner and then a voter, with a living member's help. Halt, ProgramFailed."""
    wait = Wait()
    if not disk.etcd_has_data():
        apart.restore(Secrets(settings.project, settings.cluster), "etcdca", wait)
        issue_certificates(settings)
        peer = _peer(settings, wait)
        wait_for_turn(settings, identity, peer, wait)
        identity.advance("join-begun")
        _add(settings, peer)
    run("systemctl", "start", "kubelet")
    _wait_for_vote(settings, wait)
    identity.advance("member")


def make_cas(settings: Settings):
    """The CA of servers and the CA of clients, where they do not exist yet."""
    for folder in (None, apart.CLIENTS):
        _phase(settings, "certs", "etcd-ca", folder=folder)


def write_static_pod(settings: Settings, arguments: dict[str, str]):
    """What the kubelet runs: etcd, with these arguments besides."""
    _phase(settings, "etcd", "local", arguments=arguments)


def issue_certificates(settings: Settings):
    """Those of the server, for other members, and of this node's agent. kubeadm keeps those that are there."""
    apart.trust_clients()
    for certificate in _CERTIFICATES:
        _phase(settings, "certs", certificate)


def _add(settings: Settings, peer: str):
    """Adds this node to the members, unless it is one, and writes its static pod."""
    etcd = member_at(peer)
    if all(member.host != settings.ip for member in etcd.members()):
        etcd.add_learner(settings.ip)
    others = [(member.name, member.host) for member in etcd.members() if member.host != settings.ip]
    cluster = ",".join(f"{name}={peer_url(host)}" for name, host in [*others, (settings.name, settings.ip)])
    write_static_pod(settings, {"initial-cluster": cluster, "initial-cluster-state": "existing"})


def _peer(settings: Settings, wait: Wait):
    """The address of a member that has a leader."""
    while True:
        announced = read_announced()
        if settings.name in announced.remove:
            raise Halt("this etcd node is to be removed; it does not join")
        for address in peers.addresses(settings, announced.members):
            try:
                if int(member_at(address).status().leader, 16) != 0:
                    return address
            except (OSError, ValueError):
                continue
        wait.because("no other etcd node answers")


def _wait_for_vote(settings: Settings, wait: Wait):
    """Until this node's member votes. Who is still a learner asks for its vote."""
    etcd = member_at("127.0.0.1")
    while True:
        try:
            status = etcd.status()
            if not status.learner and int(status.leader, 16) != 0:
                return
            if status.learner:
                member_at(_peer(settings, wait)).promote(status.id)
            else:
                wait.because("this node's etcd has no leader yet")
        except (OSError, ValueError) as error:
            wait.because(f"this node's etcd does not vote yet: {error}")


def _phase(settings: Settings, *phase: str, arguments: dict[str, str] | None = None, folder: str | None = None):
    documents = node_documents(settings, local_etcd(settings, {"trusted-ca-file": apart.TRUSTED, **(arguments or {})}), folder)
    answer(command(("init", "phase", *phase), documents))
`,"quorate/kubeadm/image_credentials.py":`"""The kubelet's plugin by which a node pulls images from Google's registries as its service account."""

import json

from quorate import metadata
from quorate.program import write_file

_FOLDER = "/var/lib/quorate/image-credentials"
KUBELET_FLAGS = {"image-credential-provider-bin-dir": _FOLDER, "image-credential-provider-config": f"{_FOLDER}/config.json"}
_API_VERSION = "credentialprovider.kubelet.k8s.io/v1"
# Nobody else may get the token. A star stands for one part of a name.
_REGISTRIES = ["gcr.io", "*.gcr.io", "*.pkg.dev"]
_PROVIDER = {
    "name": "google",
    "apiVersion": _API_VERSION,
    "matchImages": _REGISTRIES,
    # The metadata server hands a token out until shortly before it ends.
    "defaultCacheDuration": "30s",
    "env": [{"name": "PYTHONPATH", "value": "/var/lib/quorate/program"}],
}


def install(folder: str = _FOLDER):
    """Writes the plugin and its configuration. A kubelet with the flags does not start without them. OSError."""
    write_file(f"{folder}/google", f"#!/usr/bin/python3 -B\\nfrom {__name__} import provide\\nprovide()\\n", 0o700)
    config = {"apiVersion": "kubelet.config.k8s.io/v1", "kind": "CredentialProviderConfig", "providers": [_PROVIDER]}
    write_file(f"{folder}/config.json", json.dumps(config))


def provide():
    """Answers the kubelet, whichever image it asks about. OSError: then it pulls without credentials."""
    auth = dict.fromkeys(_REGISTRIES, {"username": "oauth2accesstoken", "password": metadata.token()})
    print(json.dumps({"apiVersion": _API_VERSION, "kind": "CredentialProviderResponse", "cacheKeyType": "Global", "auth": auth}))
`,"quorate/kubeadm/initialise.py":`"""The first replica: makes the cluster's keys, stores them, and lets kubeadm begin the cluster (C1)."""

import secrets as random
from collections.abc import Sequence

from quorate import tls
from quorate.endpoint import endpoint_of
from quorate.kubeadm.place import place_of_etcd
from quorate.etcd.identity import Identity
from quorate.journal import Halt, Wait, say
from quorate.kubeadm import api_certificate, keys
from quorate.kubeadm.commands import Kubeadm, use_local_api
from quorate.program import ProgramFailed, read_file, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings

_TOKEN = "/var/lib/quorate/etcd-token"


def initialise(settings: Settings, identity: Identity):
    """Only while the CA's secret has no version, or where this instance has begun already. Halt, ProgramFailed."""
    secrets = Secrets(settings.project, settings.cluster)
    resumed = identity.phase == "init-begun"
    if not resumed:
        if keys.are_stored(secrets):
            raise Halt("the CA's secret has a version: the cluster is initialised already")
        identity.advance("init-begun")
    wait = Wait()
    etcd = place_of_etcd(settings)
    etcd.prepare(settings, wait)
    kubeadm = Kubeadm(settings, _etcd_token(settings))
    keys.generate(kubeadm)
    keys.upload(secrets)
    api_certificate.issue(kubeadm, settings)
    say("initialising the cluster")
    start(settings, kubeadm, resumed, wait)
    use_local_api(settings)
    etcd.settle(settings)
    while not tls.is_ready(settings.ip, settings.port):
        wait.because("the API server is not ready yet")
    identity.advance("member")


def start(settings: Settings, kubeadm: Kubeadm, resumed: bool, wait: Wait, skipped: Sequence[str] = ()):
    """Lets kubeadm start an API server that needs no other one."""
    with endpoint_of(settings).answered_here(settings):
        while not _begin(kubeadm, resumed, wait, skipped):
            resumed = True


def _begin(kubeadm: Kubeadm, resumed: bool, wait: Wait, skipped: Sequence[str]):
    try:
        kubeadm.init(resumed, skipped)
        return True
    except ProgramFailed as error:
        wait.because(str(error))
        return False


def _etcd_token(settings: Settings):
    """Chosen once; etcd's identities derive from it."""
    token = read_file(_TOKEN)
    if token is None:
        token = f"{settings.cluster}-{random.token_hex(8)}"
        write_file(_TOKEN, token)
    return token
`,"quorate/kubeadm/join.py":`"""Every later replica: becomes a learner and then a voter, with a live peer's help (A13, C1)."""

import os
import time
from collections.abc import Iterable

from quorate import peers, tls
from quorate.etcd.identity import Identity
from quorate.kubeadm.place import place_of_etcd
from quorate.journal import Halt, Wait, say
from quorate.kubeadm import api_certificate, keys
from quorate.kubeadm.commands import Kubeadm, use_local_api
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.initialise import start
from quorate.program import ProgramFailed, read_file, run
from quorate.secret_manager import Secrets
from quorate.settings import Settings, read_announced

# In seconds. Replicas that restart are back before.
_ALONE_AFTER = 120


def join(settings: Settings, identity: Identity):
    """Joins the cluster, however long that takes. Halt where a member of this name or address exists already."""
    wait = Wait()
    etcd = place_of_etcd(settings)
    if etcd.has_joined(identity):
        # The others may have no quorum without this voter: it comes up before anybody is asked.
        run("systemctl", "start", "kubelet")
    else:
        # Whoever votes may have lost the right to read them since.
        keys.restore(Secrets(settings.project, settings.cluster), wait)
        etcd.prepare(settings, wait)
    kubeadm = Kubeadm(settings, "unused")
    while True:
        try:
            peer = _peer(settings, wait)
            if peer is None:
                _revive(settings, identity, kubeadm, wait)
                break
            # Minted from the CA: no token and no upload of certificates has to be alive for this.
            _mint(kubeadm, peer, etcd.CERTIFICATES)
            api_certificate.issue(kubeadm, settings)
            etcd.admit(settings, identity, peer, wait)
            say(f"joining the cluster with the help of {peer}")
            _join(settings, identity, kubeadm)
            break
        except (ProgramFailed, OSError, ValueError) as error:
            wait.because(f"joining failed: {error}")
    use_local_api(settings)
    etcd.settle(settings)
    while not tls.is_ready(settings.ip, settings.port):
        wait.because("the API server is not ready yet")
    identity.advance("member")


def _join(settings: Settings, identity: Identity, kubeadm: Kubeadm):
    if place_of_etcd(settings).has_joined(identity):
        run("systemctl", "start", "kubelet")
        kubeadm.finish_join()
        return
    begun = identity.phase == "join-begun"
    if begun:
        # A kubelet that an earlier attempt has started would bring its Node back.
        run("systemctl", "stop", "kubelet")
    peers.delete_node(settings, ADMIN)
    identity.advance("join-begun")
    kubeadm.join(begun)


def _revive(settings: Settings, identity: Identity, kubeadm: Kubeadm, wait: Wait):
    """Starts the API server of a cluster that has lost all of them, and whose etcd has everything."""
    say("no replica is alive, and etcd has the cluster: starting its API server from the stored keys")
    resumed = identity.phase == "join-begun"
    identity.advance("join-begun")
    # An earlier attempt may have left one that goes to a replica which is gone.
    if os.path.exists(ADMIN):
        os.remove(ADMIN)
    api_certificate.issue(kubeadm, settings)
    # The cluster has its own add-ons and settings, which people may have changed.
    start(settings, kubeadm, resumed, wait, ("addon", "upload-config"))


def _peer(settings: Settings, wait: Wait):
    """The address of a replica that is alive; None where for a while there is none, and none is needed."""
    since = time.monotonic()
    while True:
        announced = read_announced()
        if settings.name in announced.remove:
            raise Halt("this replica is to be removed; it does not join")
        peer = peers.live_peer(settings, announced.replicas)
        if peer is not None:
            return peer
        if time.monotonic() - since > _ALONE_AFTER and place_of_etcd(settings).holds_cluster(settings):
            return None
        wait.because("no other replica is ready")


def _mint(kubeadm: Kubeadm, peer: str, certificates: Iterable[str]):
    """Certificates of this replica's own, and an admin.conf that goes to the peer."""
    for certificate in certificates:
        kubeadm.init_phase("certs", certificate)
    if f"//{peer}:" not in (read_file(ADMIN) or ""):
        # kubeadm would keep a file that goes to another server.
        if os.path.exists(ADMIN):
            os.remove(ADMIN)
        kubeadm.init_phase("kubeconfig", "admin", endpoint=peer)
`,"quorate/kubeadm/keys.py":`"""The cluster's keys: made once by the first replica, then handed from Secret Manager to every other."""

import base64
import json
import os

from quorate.journal import Halt, Wait, say
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import ENCRYPTION
from quorate.program import read_file, write_file
from quorate.secret_manager import Secrets
from quorate.tls import PKI

# What each secret holds: paths below PKI. \`ca\` comes last. Its first version says that the cluster has its keys, and under
# _VERSIONS which versions of the other secrets they are.
FILES = {
    "service-account": ("sa.pub", "sa.key"),
    "encryption": ("encryption.json",),
    "ca": (
        "ca.crt",
        "ca.key",
        "front-proxy-ca.crt",
        "front-proxy-ca.key",
        "etcd/ca.crt",
        "etcd/ca.key",
    ),
}
_FIRST = "1"
_VERSIONS = "versions"


def are_stored(secrets: Secrets):
    """Whether a replica has stored the keys of this cluster."""
    return secrets.read("ca", _FIRST) is not None


def generate(kubeadm: Kubeadm):
    """Makes the keys that do not exist yet on this instance."""
    for phase in ("ca", "front-proxy-ca", "etcd-ca", "sa"):
        kubeadm.init_phase("certs", phase)
    if read_file(ENCRYPTION) is None:
        write_file(ENCRYPTION, encryption_configuration(os.urandom(32)))


def encryption_configuration(key: bytes):
    """What the API server encrypts at rest, and how, with a key of 32 bytes."""
    provider = {"secretbox": {"keys": [{"name": "key1", "secret": base64.b64encode(key).decode()}]}}
    return json.dumps(
        {
            "apiVersion": "apiserver.config.k8s.io/v1",
            "kind": "EncryptionConfiguration",
            "resources": [{"resources": ["secrets"], "providers": [provider, {"identity": {}}]}],
        },
        indent=2,
    )


def upload(secrets: Secrets):
    """Puts this instance's keys into Secret Manager. Halt where another instance has initialised the cluster."""
    ca = _local("ca")
    if not are_stored(secrets):
        say("storing the cluster's keys in Secret Manager")
        # An attempt that was cut short here has left versions that nobody will read.
        versions = {secret: secrets.add(secret, json.dumps(_local(secret))) for secret in FILES if secret != "ca"}
        secrets.add("ca", json.dumps({**ca, _VERSIONS: versions}))
    stored = _stored(secrets, "ca", _FIRST, Wait())
    if {name: stored.get(name) for name in ca} != ca:
        raise Halt("another instance has initialised this cluster in the meantime")


def restore(secrets: Secrets, wait: Wait):
    """Writes the cluster's keys as Secret Manager has them, once the first replica has put them there."""
    ca = _stored(secrets, "ca", _FIRST, wait)
    # Earlier releases named no versions. What they have stored is so old that \`latest\` shows it to everybody.
    versions = ca.get(_VERSIONS, {})
    for secret, names in FILES.items():
        files = ca if secret == "ca" else _stored(secrets, secret, versions.get(secret, "latest"), wait)
        for name in (each for each in names if each in files):
            write_file(f"{PKI}/{name}", files[name], 0o644 if name.endswith((".crt", ".pub")) else 0o600)


def _local(secret: str):
    found = {name: read_file(f"{PKI}/{name}") for name in FILES[secret]}
    # Replicas whose etcd runs on nodes have not the keys of that.
    return {name: text for name, text in found.items() if text is not None}


def _stored(secrets: Secrets, secret: str, version: str, wait: Wait):
    while (text := secrets.read(secret, version)) is None:
        wait.because(f"the first replica has not stored the cluster's keys yet: there is no {secret}")
    return json.loads(text)
`,"quorate/kubeadm/kubelet.py":`"""The kubelet's client certificate: the kubelet renews it by itself, but not while the machine is off."""

import os
import re
import time

from quorate.journal import say
from quorate.kubeadm.commands import Kubeadm
from quorate.program import read_existing, read_file, write_file
from quorate.tls import credentials_in, expires_within

CONFIG = "/etc/kubernetes/kubelet.conf"
_FOLDER = "/var/lib/kubelet/pki"
# A link to the latest one: the kubelet accepts nothing else under this name.
CURRENT = f"{_FOLDER}/kubelet-client-current.pem"
# A running kubelet renews it when at least a tenth of its year is left.
_MARGIN_DAYS = 30


def renew_certificate(kubeadm: Kubeadm, name: str):
    """Issues a new one where it has expired or is about to; for a kubelet that does not run. ProgramFailed, OSError, ValueError."""
    config = read_existing(CONFIG)
    if not expires_within(credentials_in(config) or read_file(CURRENT) or "", _MARGIN_DAYS):
        return
    say("renewing the kubelet's client certificate")
    issued = credentials_in(kubeadm.kubeconfig(f"system:node:{name}", "system:nodes"))
    if issued is None:
        raise ValueError("kubeadm has issued no certificate for the kubelet")
    path = f"{_FOLDER}/kubelet-client-{time.strftime('%Y-%m-%d-%H-%M-%S')}.pem"
    write_file(path, issued)
    link = f"{_FOLDER}/kubelet-client-new.pem"
    if os.path.lexists(link):
        os.remove(link)
    os.symlink(path, link)
    os.rename(link, CURRENT)
    write_file(CONFIG, naming_current(config))


def naming_current(config: str):
    """The kubeconfig with the certificate's file in the place of embedded data, as kubeadm leaves it in the end."""
    return re.sub(r"(?m)^(\\s+client-(?:certificate|key))-data:.*$", rf"\\1: {CURRENT}", config)
`,"quorate/kubeadm/people.py":`"""Lets people log in with tokens of their issuers. Each of their names gets a prefix, so that none is a name of the system."""

import json
from typing import Any


def authenticators(issuers: list[dict[str, Any]], of_nodes: list[dict[str, Any]]):
    """The API server's list \`jwt\`, for the issuers of the cluster file and for nodes. It takes each URL only once."""
    known = {each["issuer"]["url"]: each for each in of_nodes}
    for issuer in issuers:
        nodes = known.get(issuer["url"])
        known[issuer["url"]] = _alone(issuer) if nodes is None else _beside(issuer, nodes)
    return list(known.values())


def _alone(issuer: dict[str, Any]):
    claims = {"username": issuer["usernameClaim"], "groups": issuer.get("groupsClaim")}
    return {
        "issuer": {"url": issuer["url"], "certificateAuthority": issuer.get("certificateAuthority", ""), **_any_of(issuer["audiences"])},
        "claimValidationRules": [{"claim": claim, "requiredValue": value} for claim, value in issuer["requiredClaims"].items()],
        "claimMappings": {key: {"claim": claim, "prefix": f"{issuer['name']}:"} for key, claim in claims.items() if claim},
    }


def _beside(issuer: dict[str, Any], nodes: dict[str, Any]):
    """One entry for both. A token's audience decides which rules it has to keep, and so which name it gets."""
    is_node = f"claims.aud in {_cel(nodes['issuer']['audiences'])}"
    required = {**issuer["requiredClaims"], **({"email_verified": True} if issuer["usernameClaim"] == "email" else {})}
    rules = [f"claims.aud in {_cel(issuer['audiences'])}", *(f"claims[{_cel(claim)}] == {_cel(value)}" for claim, value in required.items())]
    person = {"username": f"{_cel(issuer['name'] + ':')} + claims[{_cel(issuer['usernameClaim'])}]", "groups": "[]"}
    return {
        **nodes,
        "issuer": {**nodes["issuer"], **_any_of([*nodes["issuer"]["audiences"], *issuer["audiences"]])},
        "claimValidationRules": [
            *({**rule, "expression": f"!({is_node}) || ({rule['expression']})"} for rule in nodes["claimValidationRules"]),
            *({"expression": f"{is_node} || {rule}"} for rule in rules),
        ],
        "claimMappings": {
            key: {"expression": f"{is_node} ? ({nodes['claimMappings'][key]['expression']}) : {value}"} for key, value in person.items()
        },
    }


def _any_of(audiences: list[str]):
    return {"audiences": sorted(set(audiences)), "audienceMatchPolicy": "MatchAny"}


def _cel(value: object):
    """A literal of CEL, which reads JSON but for its pairs of surrogates."""
    return json.dumps(value, ensure_ascii=False)
`,"quorate/kubeadm/place.py":`"""Where a replica's etcd runs."""

from quorate.kubeadm import away, beside
from quorate.settings import Settings


def place_of_etcd(settings: Settings):
    """The module that knows how a replica comes to its etcd: see \`beside\`."""
    return away if settings.etcd_servers else beside
`,"quorate/kubeadm/renewal.py":`"""Certificates that kubeadm has issued last a year; they are renewed long before, and at boot if that was missed."""

import os
import re
from collections.abc import Callable

from quorate.journal import say
from quorate.kubeadm import kubelet
from quorate.kubeadm.commands import RENEWAL, Kubeadm
from quorate.program import ProgramFailed, output, read_existing, read_file, run, write_file
from quorate.tls import PKI, end_of, expires_within

MARGIN_DAYS = 90
# Every other program reloads its certificates by itself; these two hold them in their kubeconfigs.
_RESTARTED = ("kube-controller-manager", "kube-scheduler")


def renew_at_boot(kubeadm: Kubeadm, name: str):
    """
    Renews what has expired while this replica was off: without valid certificates neither the kubelet nor etcd starts, so no
    agent could do it later. Every replica has the CA's key: this needs no network and no other replica.
    """
    attempt(lambda: renew_certificates(kubeadm))
    attempt(lambda: kubelet.renew_certificate(kubeadm, name))


def attempt(renew: Callable[[], None]):
    """Renews something, and says so where that fails: certificates that are only near their end still serve."""
    try:
        renew()
    except (ProgramFailed, OSError, ValueError) as error:
        say(f"renewing certificates failed: {error}")


def renew_certificates(kubeadm: Kubeadm | None = None):
    """
    Renews all certificates when one is about to expire, and lets those programs restart that need it. An etcd node has no kubeadm of
    its own.
    """
    if not any(expires_within(read_existing(path), MARGIN_DAYS) for path in _issued()):
        return
    say("renewing certificates")
    run(*(kubeadm.renewal() if kubeadm else RENEWAL))
    _, date = output("date", "--utc", "+%FT%TZ")
    for program in _RESTARTED:
        path = f"/etc/kubernetes/manifests/{program}.yaml"
        # An etcd node has neither.
        manifest = read_file(path)
        if manifest is not None:
            write_file(path, restarted(manifest, date.strip()))


def days_left(now: float):
    """Whole days until the first certificate ends, less than none where it has; None before there is one. OSError, ValueError."""
    ends = [end_of(read_existing(path)) for path in _issued()]
    return min((int((end - now) // 86400) for end in ends), default=None)


def restarted(manifest: str, date: str):
    """A manifest that differs in an annotation, so that the kubelet starts the program again."""
    key = "quorate.dev/certificates-renewed"
    manifest = re.sub(rf"(?m)^    {re.escape(key)}:.*\\n", "", manifest)
    line = f'    {key}: "{date}"\\n'
    if re.search(r"(?m)^  annotations:\\n", manifest):
        return re.sub(r"(?m)^  annotations:\\n", rf"  annotations:\\n{line}", manifest, count=1)
    return re.sub(r"(?m)^metadata:\\n", f"metadata:\\n  annotations:\\n{line}", manifest, count=1)


def _issued():
    for directory in (PKI, f"{PKI}/etcd"):
        for name in sorted(os.listdir(directory)):
            # The CAs last ten years and are nobody's to renew in passing.
            if name.endswith(".crt") and not name.endswith("ca.crt"):
                yield f"{directory}/{name}"
`,"quorate/kubeadm/workers.py":`"""
Lets nodes of pools join the cluster. A node proves who it is by the token that Google signs for its instance, so no token of the
cluster's own exists that could be stolen or expire. It knows the API servers by the certificate of the cluster's CA.
"""

import json
import os
from dataclasses import replace
from typing import Any

from quorate import tls
from quorate.kubeadm.configuration import POLICIES
from quorate.program import read_existing, read_file, write_file
from quorate.secret_manager import Secrets
from quorate.settings import Settings, node_names

# What the add-on with the rights of new nodes is called (src/addons/workers).
ADD_ON = "workers"
CA_CERTIFICATE = "cacertificate"
_GROUP = "quorate:workers"
_AUTHENTICATION = f"{POLICIES}/authentication.yaml"


class Workers:
    """One replica's part in it."""

    def __init__(self, settings: Settings):
        self._settings = settings
        self._offered = False

    def follow(self, add_ons: dict[str, list[Any]]):
        """Lets those nodes join that these add-ons name. OSError, ValueError."""
        self._settings = with_accounts(self._settings, add_ons.get(ADD_ON, []))
        self.admit(ADD_ON in add_ons)

    def admit(self, wanted: bool):
        """Lets nodes join from now on, or no longer. OSError, ValueError."""
        text = read_existing(_AUTHENTICATION)
        changed = authentication(text, self._settings if wanted else None)
        if changed != text:
            # API servers reload it by themselves.
            write_file(_AUTHENTICATION, changed)
        # Without pools, the secret goes, too.
        self._offered = self._offered and wanted
        if wanted and not self._offered:
            secrets = Secrets(self._settings.project, self._settings.cluster)
            secrets.offer(CA_CERTIFICATE, read_existing(f"{tls.PKI}/ca.crt"))
            self._offered = True


def with_accounts(settings: Settings, manifests: list[Any]):
    """The settings with the service accounts of pools, as the manifests of the add-on name them. ValueError."""
    notes = [each["metadata"].get("annotations", {}).get("quorate.dev/accounts", "{}") for each in manifests]
    return replace(settings, pool_accounts=tuple(pair for note in notes for pair in json.loads(note).items()))


def audience(settings: Settings):
    """Whom nodes want to convince with their tokens: the API servers of one cluster. A token for another one is of no use there."""
    return f"quorate/{settings.project}/{settings.cluster}"


def authentication(text: str, settings: Settings | None):
    """The API server's file with what nodes of pools may prove themselves by, or without that."""
    comment, _, rest = text.partition("\\n{")
    known: dict[str, Any] = json.loads("{" + rest)
    wanted = [] if settings is None else [_google(settings)]
    if known.get("jwt", []) == wanted:
        return text
    return f"{comment}\\n{json.dumps({**known, 'jwt': wanted}, indent=2)}\\n"


def _google(settings: Settings):
    """
    Of Google's tokens, only those of instances that run as their pool's account, in this project, region and cluster. The name is
    what the token says, so that a node gets a certificate for itself and for no other.
    """
    instance = "claims.google.compute_engine"
    domain = f"{settings.project}.iam.gserviceaccount.com"
    account = f"'{settings.cluster}-workers@{domain}'"
    # The name of a pool has no hyphen.
    own = [f"{instance}.instance_name.startsWith('{settings.cluster}-{pool}-') ? '{name}@{domain}'" for pool, name in settings.pool_accounts]
    if own:
        account = f"({' : '.join([*own, account])})"
    rules = {
        f"claims.email == {account} && claims.email_verified": "not of the account of this cluster's nodes",
        f"{instance}.project_id == '{settings.project}'": "of another project",
        f"{instance}.zone.startsWith('{settings.region}-')": "of another region",
        # Whoever may make other instances with this account must not become a replica.
        f"{instance}.instance_name.matches('{node_names(settings.cluster)}')": "not a node of a pool",
    }
    # Only where Google is played by somebody else.
    ca = read_file(os.environ.get("QUORATE_GOOGLE_CA", "/nowhere"))
    return {
        "issuer": {
            "url": "https://accounts.google.com",
            "audiences": [audience(settings)],
            **({"certificateAuthority": ca} if ca else {}),
        },
        "claimValidationRules": [{"expression": rule, "message": why} for rule, why in rules.items()],
        "claimMappings": {
            "username": {"expression": f"'system:node:' + {instance}.instance_name"},
            "groups": {"expression": f"['{_GROUP}']"},
        },
    }
`,"quorate/metadata.py":`"""The metadata server: what this replica reads, and where it reports."""

import json
import os
import urllib.error
import urllib.parse
import urllib.request

_BASE = os.environ.get("QUORATE_METADATA_URL", "http://metadata.google.internal/computeMetadata/v1")
_HEADERS = {"Metadata-Flavor": "Google"}
# A proxy is never between an instance and its metadata server.
_open = urllib.request.build_opener(urllib.request.ProxyHandler({})).open


def read(path: str, timeout: float = 10):
    """The value at \`path\`. OSError when there is no answer or no such value."""
    return _request(path, timeout)[0]


def wait_for_change(directory: str, etag: str, seconds: int):
    """(values, etag) once what is below a directory differs from what had \`etag\`, or after some seconds. OSError, ValueError."""
    query = f"/?recursive=true&wait_for_change=true&timeout_sec={seconds}&last_etag={etag}"
    text, etag = _request(directory + query, seconds + 15)
    return json.loads(text), etag


def token():
    """An access token of the instance's service account. OSError."""
    return json.loads(read("instance/service-accounts/default/token"))["access_token"]


def identity(audience: str):
    """A token by which Google says to that audience who this instance is. OSError."""
    query = urllib.parse.urlencode({"audience": audience, "format": "full"})
    return read(f"instance/service-accounts/default/identity?{query}")


def write_guest_attribute(path: str, value: str):
    """Writes a guest attribute at \`namespace/key\`. OSError."""
    url = f"{_BASE}/instance/guest-attributes/{path}"
    request = urllib.request.Request(url, value.encode(), _HEADERS, method="PUT")
    with _open(request, timeout=10):
        pass


def _request(path: str, timeout: float):
    request = urllib.request.Request(f"{_BASE}/{path}", headers=_HEADERS)
    with _open(request, timeout=timeout) as answer:
        return answer.read().decode(), answer.headers.get("ETag", "0")
`,"quorate/metadata_guard.py":`"""
Keeps pods from the metadata server. It gives a token of the replica's own service account to whoever asks, and with that a pod
could read the cluster's keys. DNS and time, which the same address serves, stay. Pods on the host's network are not forwarded,
so they still reach it.
"""

from quorate.program import ProgramFailed, output

_TABLE = ("ip", "quorate_metadata")
_RULES = """
table ip quorate_metadata
delete table ip quorate_metadata
table ip quorate_metadata {
  chain forward {
    type filter hook forward priority -150; policy accept;
    ip daddr 169.254.169.254 tcp dport { 80, 443 } drop
  }
}
"""


def guard_metadata():
    """Installs the rule where it is missing: programs that load rules of their own may flush all others. ProgramFailed."""
    status, rules = output("nft", "list", "table", *_TABLE)
    if status == 0 and "drop" in rules:
        return
    status, _ = output("nft", "-f", "-", given=_RULES)
    if status != 0:
        raise ProgramFailed(f"nft cannot keep pods from the metadata server: status {status}")
`,"quorate/node_proxy.py":`"""
Keeps the list of a proxy on a node, which leads an address there to the API servers of the cluster: it asks the API itself, through that
proxy and with the kubelet's certificate. The last list stays on disk, so that a node that boots needs nobody to find its cluster.
"""

import json
import re
import sys
from functools import partial

from quorate.journal import say
from quorate.program import apply_file, read_existing, read_file, run, write_file
from quorate.tls import PKI, Client

_SETTINGS = "/etc/quorate-node/proxy.json"
_KNOWN = "/var/lib/quorate-node/servers.json"
_KUBELET = "/etc/kubernetes/kubelet.conf"
_CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem"
_SERVERS = "/api/v1/namespaces/default/endpoints/kubernetes"
_SERVICE = "quorate-node-proxy.service"


def refresh():
    """One look at the list; the proxy goes on with its connections where it has changed. OSError, ProgramFailed."""
    settings = json.loads(read_existing(_SETTINGS))
    proxy = f"https://{settings['address']}:{settings['port']}"
    known = json.loads(read_file(_KNOWN) or "[]") or settings["servers"]
    found = _ask(proxy)
    # All that it knows may have gone while the node was off.
    servers = found or _ask(settings["endpoint"]) or known
    if servers != known:
        say(f"the API servers are {', '.join(servers)}")
    write_file(_KNOWN, json.dumps(servers))
    apply_file(settings["path"], configuration(settings, servers), partial(run, "systemctl", "reload-or-restart", _SERVICE))
    if found:
        _lead_kubelet(proxy)


def configuration(settings: dict[str, str], servers: list[str]):
    """The proxy's configuration with these servers: a part of the text is there once for each."""
    each = [settings["server"].replace("@host@", host) for host in servers]
    return settings["before"] + "".join(each) + settings["after"]


def _ask(url: str):
    """The addresses of all API servers, as they say themselves; none where no one answers, or the node has not joined yet."""
    try:
        subsets = Client(url, f"{PKI}/ca.crt", _CERTIFICATE).call("GET", _SERVERS).get("subsets") or []
    except (OSError, ValueError) as error:
        say(f"no list from {url}: {error}")
        return []
    return sorted(address["ip"] for subset in subsets for address in subset.get("addresses") or [])


def _lead_kubelet(proxy: str):
    """Lets the kubelet use the proxy, which has just answered. Joining has given it the endpoint."""
    config = read_file(_KUBELET) or ""
    led = re.sub(r"(?m)^(\\s+server:).*$", rf"\\1 {proxy}", config)
    if led != config:
        say(f"the kubelet uses {proxy}")
        write_file(_KUBELET, led)
        run("systemctl", "restart", "kubelet.service")


if __name__ == "__main__":
    sys.exit(refresh())
`,"quorate/packages.py":`"""The packages of Kubernetes. A replica gets them before it becomes a member; from then on no boot depends on a mirror."""

import os
import shutil
from collections.abc import Iterable

from quorate.journal import say
from quorate.program import ProgramFailed, output, read_file, run, write_file

_INSTALLER = os.path.join(os.path.dirname(os.path.dirname(__file__)), "packages.sh")
_INSTALLING = "/var/lib/quorate/installing"


def install(version: str, others: Iterable[str] = ()):
    """
    Installs exactly that version where it is not here, with other packages. ProgramFailed where a mirror does not answer: calling
    again goes on.
    """
    missing = [name for name in others if shutil.which(name) is None]
    if installed() == version and not missing and read_file(_INSTALLING) is None:
        return
    # kubeadm comes before the last of it: an installation that was cut short is done again.
    write_file(_INSTALLING, version)
    run("bash", _INSTALLER, version, *missing)
    os.remove(_INSTALLING)


def installed():
    """kubeadm's version, such as 1.36.3; None where it does not run."""
    try:
        status, text = output("kubeadm", "version", "--output", "short")
    except (OSError, ProgramFailed):
        return None
    return text.strip().removeprefix("v") if status == 0 else None


def kept(version: str):
    """The version of a member whose metadata names \`version\`: its own, if somebody has upgraded it by hand. That is said."""
    found = installed()
    if found != version:
        say(f"kubeadm is {found or 'broken'}, and metadata says {version}: a member keeps what it has")
    return found or version
`,"quorate/peers.py":`"""Finding a replica that is alive, without knowing its zone or its address."""

import socket
from collections.abc import Iterable
from dataclasses import dataclass

from quorate.settings import Settings
from quorate.tls import Refused, api_client, is_ready

# GCE's zones are their region and a letter. Zonal DNS knows a name in one of them only.
_ZONE_LETTERS = "abcdefghijk"


@dataclass(frozen=True)
class Peer:
    """Another replica, or this one."""

    name: str
    zone: str
    ip: str


def find(settings: Settings, names: Iterable[str]):
    """Those of the other replicas that zonal DNS knows. OSError where it does not answer."""
    found = []
    for name in sorted(names):
        for zone in _zones(settings) if name != settings.name else ():
            address = _look_up(f"{name}.{zone}.c.{settings.project}.internal.")
            if address is not None:
                found.append(Peer(name, zone, address))
    return tuple(found)


def exists(settings: Settings, name: str, letter: str):
    """Whether zonal DNS knows an instance of this name, in the region's zone of this letter. OSError where it does not answer."""
    return _look_up(f"{name}.{settings.region}-{letter}.c.{settings.project}.internal.") is not None


def hosts_of(settings: Settings, name: str):
    """
    The names under which GCE's DNS may know an instance of that name: one for each zone, and the one of projects that have
    global DNS. Each ends with a dot, so that it is not looked up once more in every search domain.
    """
    places = [*(f"{zone}." for zone in _zones(settings)), ""]
    return [f"{name}.{place}c.{settings.project}.internal." for place in places]


def addresses(settings: Settings, names: Iterable[str]):
    """Internal IPs of those replicas that DNS knows."""
    found = (_resolve(host) for name in sorted(names) if name != settings.name for host in hosts_of(settings, name))
    return [address for address in found if address is not None and address != settings.ip]


def live_peer(settings: Settings, names: Iterable[str]):
    """The internal IP of another replica whose API server is ready; None when there is none."""
    return next((address for address in addresses(settings, names) if is_ready(address, settings.port)), None)


def delete_node(settings: Settings, kubeconfig: str):
    """Deletes the Node that an earlier instance of this name has left: while it looks alive, kubeadm refuses to join."""
    try:
        api_client(kubeconfig).call("DELETE", f"/api/v1/nodes/{settings.name}")
    except Refused as error:
        if error.status != 404:
            raise


def _zones(settings: Settings):
    return [f"{settings.region}-{letter}" for letter in _ZONE_LETTERS]


def _resolve(host: str):
    try:
        return _look_up(host)
    except OSError:
        return None


def _look_up(host: str):
    """Its address; None where there is no such name. OSError."""
    try:
        return str(socket.getaddrinfo(host, None, socket.AF_INET, socket.SOCK_STREAM)[0][4][0])
    except socket.gaierror as error:
        if error.errno in (socket.EAI_NONAME, socket.EAI_NODATA):
            return None
        raise
`,"quorate/program.py":`"""Running other programs, and writing files so that a crash leaves the old or the new, never half."""

import glob
import os
import signal
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress

from quorate.journal import say


class ProgramFailed(Exception):
    """\`said\`: all that the program has written about it, where that was not printed."""

    def __init__(self, message: str, said: str = ""):
        super().__init__(message)
        self.said = said


def run(*command: str, timeout: float | None = None):
    """Runs a program with its output on the console. ProgramFailed."""
    say("running " + " ".join(command[:5]))
    status = subprocess.run(command, stdin=subprocess.DEVNULL, check=False, timeout=timeout).returncode
    if status != 0:
        raise ProgramFailed(f"{command[0]} {command[1] if len(command) > 1 else ''} ended with status {status}")


def output(*command: str, given: str = ""):
    """(status, standard output) of a program that only looks, with \`given\` as its input. Nothing is printed. ProgramFailed."""
    done = _captured(command, given)
    return done.returncode, done.stdout


def answer(*command: str, given: str = ""):
    """Standard output of a program that has to succeed, with \`given\` as its input. ProgramFailed, with its last words."""
    done = _captured(command, given)
    if done.returncode != 0:
        message = f"{' '.join(command[:2])} ended with status {done.returncode}: {done.stderr.strip()[-300:]}"
        raise ProgramFailed(message, done.stderr)
    return done.stdout


def _captured(command: tuple[str, ...], given: str):
    try:
        return subprocess.run(command, input=given, capture_output=True, text=True, check=False, timeout=60)
    except subprocess.TimeoutExpired as error:
        raise ProgramFailed(f"{command[0]} did not end within {error.timeout} s") from error


def is_running(name: str):
    """Whether a program of this name runs on the instance, in a container or outside."""
    return len(_processes(name)) > 0


def end(name: str, patience: float = 30):
    """Ends all programs of this name, which get so many seconds to do that by themselves."""
    _signal(name, signal.SIGTERM)
    deadline = time.monotonic() + patience
    while time.monotonic() < deadline and is_running(name):
        time.sleep(0.1)
    _signal(name, signal.SIGKILL)


def _signal(name: str, which: signal.Signals):
    for process in _processes(name):
        with suppress(ProcessLookupError):
            os.kill(process, which)


def command_lines(name: str):
    """The words that each program of this name was started with."""
    for _, text in _of_each_process("cmdline"):
        words = text.split("\\0")
        if os.path.basename(words[0]) == name:
            yield words


def _processes(name: str):
    return [process for process, text in _of_each_process("comm") if text == f"{name}\\n"]


def _of_each_process(file: str):
    """Each process ID, with the text of this file of it in /proc."""
    for path in glob.glob(f"/proc/[0-9]*/{file}"):
        try:
            text = read_existing(path)
        except (OSError, ValueError):
            # It has ended meanwhile, or is some other program, whose name or words are no text.
            continue
        yield int(path.split("/")[2]), text


def write_file(path: str, text: str, mode: int = 0o600):
    """
    Writes a file in one move, and sees to it that a power loss does not lose it. The draft's name begins with a dot: the
    kubelet takes every other file beside a manifest for a manifest.
    """
    folder, name = os.path.split(path)
    os.makedirs(folder, exist_ok=True)
    draft = f"{folder}/.{name}.new"
    with open(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "w", encoding="utf-8") as file:
        os.fchmod(file.fileno(), mode)
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    os.rename(draft, path)
    directory = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(directory)
    finally:
        os.close(directory)


def remove_drafts(folder: str):
    """Removes what a power loss has left of \`write_file\` in a folder, also of earlier versions, whose drafts had no dot."""
    for name in os.listdir(folder) if os.path.isdir(folder) else ():
        if name.endswith(".new"):
            os.remove(f"{folder}/{name}")


def apply_file(path: str, text: str, bring_into_force: Callable[[], None]):
    """
    Writes a file, and does what brings it into force, unless that has been done. Where it fails, or is cut short, the next call does
    it again. ProgramFailed, OSError.
    """
    done = f"{path}.applied"
    if read_file(done) == text and read_file(path) == text:
        return
    write_file(path, text, 0o644)
    bring_into_force()
    write_file(done, text, 0o644)


def remove_file(path: str):
    """Removes a file, if there is one."""
    try:
        os.remove(path)
    except FileNotFoundError:
        pass


def read_existing(path: str):
    """The file's text. OSError when there is no such file."""
    with open(path, encoding="utf-8") as file:
        return file.read()


def read_file(path: str):
    """The file's text; None when there is no such file."""
    try:
        return read_existing(path)
    except FileNotFoundError:
        return None
`,"quorate/roles/__init__.py":`"""What an instance is for: a module for each role, which says how it boots and what its agent does in each turn."""

from quorate.journal import Halt
from quorate.roles import api_server, control_plane, etcd_node, worker
from quorate.settings import Settings

# By the metadata value \`quorate-role\`. A role has \`boot(settings)\` and \`Agent(settings)\`: see \`control_plane\`.
ROLES = {
    "init": control_plane,
    "join": control_plane,
    "etcd-init": etcd_node,
    "etcd-join": etcd_node,
    "worker": worker,
}


def role_of(settings: Settings):
    """The module for this instance's role. Halt for a role that is unknown here."""
    if settings.role not in ROLES:
        raise Halt(f"this version knows no role {settings.role!r}")
    return api_server if settings.etcd_servers else ROLES[settings.role]
`,"quorate/roles/api_server.py":`"""A replica of the control plane whose etcd runs on nodes of its own."""

import json
import os
import time

from quorate import metadata, tls
from quorate.agent import status
from quorate.roles.serving import ServingLoop, own_kubeadm
from quorate.kubeadm import away
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.renewal import days_left, renew_certificates
from quorate.roles.control_plane import boot

__all__ = ["Agent", "boot"]

# In seconds.
_CHORES_EVERY = 3600


class Agent(ServingLoop):
    """Reports the replica's state, and lets its API server know the etcd nodes that Terraform tells of."""

    def _turn(self):
        drained, serving = self._look()
        options = self._keep_options()
        # kubeadm writes it before the API server runs.
        begun = os.path.exists(ADMIN)
        ready = begun and tls.is_ready("127.0.0.1", self._settings.port)
        report = status.report(
            self._settings.name,
            status.ABSENT,
            drained=drained,
            reached=serving,
            accepts_endpoint=self._traffic.accepted,
            api_ready=ready,
            api_server=options,
            certificate_days=self._try("certificates", lambda: days_left(time.time())) if begun else None,
            extra_sans=self._names(ready),
            granted=self._granted,
            balancers=self._balancers_left(ready),
            add_ons=self._keep_add_ons(ready),
            charts=self._keep_charts(ready),
            nodes=self._ready_nodes(ready),
            draining=self._drained_nodes(ready),
            etcd_servers=(self._try("etcd nodes", lambda: away.servers_in_use(self._settings)) if ready else None) or (),
        )
        self._try("report", lambda: metadata.write_guest_attribute(status.ATTRIBUTE, json.dumps(report)))
        self._approve_kubelets(ready)
        # Also where it is not ready: those that it knows may be gone.
        self._try("new etcd nodes", lambda: away.follow(self._settings))
        if not ready:
            return
        self._try("nodes", self._tidy_nodes)
        self._keep_names()
        if self._is_due("chores", _CHORES_EVERY):
            self._try("chores", lambda: renew_certificates(own_kubeadm(self._settings)))
            self._try("certificate for etcd", lambda: away.issue_certificate(self._settings))
`,"quorate/roles/control_plane.py":`"""A replica of the control plane: kubeadm's components with a member of etcd beside them."""

import json
import os
import time

from quorate import metadata, packages, tls
from quorate.agent import status
from quorate.roles.serving import ServingLoop, own_kubeadm
from quorate.endpoint import endpoint_of
from quorate.etcd import disk, manifest
from quorate.etcd.client import Etcd, member_at
from quorate.etcd.identity import is_etcd_settled
from quorate.etcd.leader import Leader
from quorate.kubeadm.place import place_of_etcd
from quorate.journal import Halt, say
from quorate.kubeadm import api_options
from quorate.kubeadm.initialise import initialise
from quorate.kubeadm.join import join
from quorate.kubeadm.renewal import days_left, renew_at_boot, renew_certificates
from quorate.metadata_guard import guard_metadata
from quorate.program import ProgramFailed, remove_drafts, run
from quorate.roles.started import let_the_kubelet_start
from quorate.settings import Settings

# The first thing there is of etcd on a replica.
_CERTIFICATE = "/etc/kubernetes/pki/etcd/healthcheck-client.crt"
# In seconds.
_CHORES_EVERY = 3600


def boot(settings: Settings):
    """Goes on from wherever this replica's data disk says that it is. Halt, ProgramFailed."""
    identity = place_of_etcd(settings).claimed(settings)
    remove_drafts(manifest.MANIFESTS)
    if identity.phase == "member":
        _guard_member()
    else:
        api_options.follow(settings)
        packages.install(settings.kubernetes_version, endpoint_of(settings).PACKAGES)
        guard_metadata()
    let_the_kubelet_start()
    if identity.phase == "member":
        _start_member(settings)
    elif settings.role == "init" and identity.phase in ("claimed", "init-begun"):
        initialise(settings, identity)
    elif settings.role == "join" and identity.phase in ("claimed", "join-begun"):
        join(settings, identity)
    else:
        raise Halt(f"role {settings.role!r} does not go with a data disk that is {identity.phase!r}")
    run("systemctl", "enable", "kubelet")
    say(f"replica {settings.name} of cluster {settings.cluster} is up")


def _guard_member():
    """Nothing keeps a member down: the others may have no quorum without it. The agent tries again."""
    try:
        guard_metadata()
    except (OSError, ProgramFailed) as error:
        say(f"pods may reach the metadata server: {error}")


def _start_member(settings: Settings):
    """Needs neither network nor packages: all replicas may be starting at once, with nobody else to ask."""
    place_of_etcd(settings).settle(settings)
    renew_at_boot(own_kubeadm(settings), settings.name)
    run("systemctl", "start", "kubelet")


class Agent(ServingLoop):
    """Reports the replica's state, and keeps etcd's membership as Terraform tells it."""

    def __init__(self, settings: Settings):
        super().__init__(settings)
        self._leader = Leader(settings.name)

    def _turn(self):
        drained, serving = self._look()
        options = self._keep_options()
        local = member_at("127.0.0.1") if os.path.exists(_CERTIFICATE) and is_etcd_settled() else None
        view = (self._try("etcd", lambda: status.look(local)) if local else None) or status.ABSENT
        ready = local is not None and tls.is_ready("127.0.0.1", self._settings.port)
        report = status.report(
            self._settings.name,
            view,
            drained=drained,
            reached=serving,
            accepts_endpoint=self._traffic.accepted,
            api_ready=ready,
            api_server=options,
            unreachable=self._leader.unreachable,
            certificate_days=self._try("certificates", lambda: days_left(time.time())) if local else None,
            disk_percent=self._try("data disk", disk.percent_used),
            extra_sans=self._names(ready),
            granted=self._granted,
            balancers=self._balancers_left(ready),
            add_ons=self._keep_add_ons(ready),
            charts=self._keep_charts(ready),
            nodes=self._ready_nodes(ready),
            draining=self._drained_nodes(ready),
        )
        self._try("report", lambda: metadata.write_guest_attribute(status.ATTRIBUTE, json.dumps(report)))
        self._approve_kubelets(ready)
        if local and view["role"] in ("leader", "follower"):
            self._try("etcd", lambda: self._leader.publish(local, serving))
        if local and view["role"] == "leader":
            self._try("membership", lambda: self._lead(local, view["memberId"], drained))
        if self._is_due("chores", _CHORES_EVERY) and view["role"] != "none":
            self._try("chores", _chores)
        if view["role"] != "none":
            self._keep_names()

    def _lead(self, local: Etcd, own_id: str, drained: bool):
        self._tidy_nodes(self._leader.act(local, own_id, self._announced, drained))


def _chores():
    disk.grow()
    renew_certificates()
`,"quorate/roles/etcd_node.py":`"""An etcd node: a member of etcd, and nothing else."""

import json
import os
import time

from quorate import metadata, packages
from quorate.agent import status
from quorate.agent.loop import Loop
from quorate.etcd import apart, disk, manifest
from quorate.etcd.client import member_at
from quorate.etcd.identity import claim, is_etcd_settled
from quorate.etcd.leader import Leader
from quorate.journal import Halt, say
from quorate.kubeadm import etcd_node as member
from quorate.kubeadm.renewal import attempt, days_left, renew_certificates
from quorate.program import remove_drafts, run
from quorate.roles.started import let_the_kubelet_start
from quorate.settings import Settings

# In seconds.
_CHORES_EVERY = 3600
# The first thing there is of etcd on a node.
_CERTIFICATE = "/etc/kubernetes/pki/etcd/healthcheck-client.crt"


def boot(settings: Settings):
    """Goes on from wherever this node's data disk says that it is. Halt, ProgramFailed."""
    disk.mount_data_disk()
    identity = claim(settings)
    remove_drafts(manifest.MANIFESTS)
    if identity.phase != "member":
        packages.install(settings.kubernetes_version)
        member.configure_kubelet()
    let_the_kubelet_start()
    if identity.phase == "member":
        attempt(renew_certificates)
        run("systemctl", "start", "kubelet")
    elif settings.role == "etcd-init" and identity.phase in ("claimed", "init-begun"):
        member.begin(settings, identity)
    elif settings.role == "etcd-join" and identity.phase in ("claimed", "join-begun"):
        member.join(settings, identity)
    else:
        raise Halt(f"role {settings.role!r} does not go with a data disk that is {identity.phase!r}")
    apart.forget_clients_key()
    run("systemctl", "enable", "kubelet")
    say(f"etcd node {settings.name} of cluster {settings.cluster} is up")


class Agent(Loop):
    """Reports the node's state, and keeps etcd's membership as Terraform tells it."""

    def __init__(self, settings: Settings):
        super().__init__()
        self._settings = settings
        self._leader = Leader(settings.name)

    def _turn(self):
        local = member_at("127.0.0.1") if os.path.exists(_CERTIFICATE) and is_etcd_settled() else None
        view = (self._try("etcd", lambda: status.look(local)) if local else None) or status.ABSENT
        report = status.report(
            self._settings.name,
            view,
            drained=True,
            reached=False,
            accepts_endpoint=True,
            api_ready=False,
            unreachable=self._leader.unreachable,
            certificate_days=self._try("certificates", lambda: days_left(time.time())) if local else None,
            disk_percent=self._try("data disk", disk.percent_used),
        )
        self._try("report", lambda: metadata.write_guest_attribute(status.ATTRIBUTE, json.dumps(report)))
        if local and view["role"] == "leader":
            self._try("membership", lambda: self._leader.act(local, view["memberId"], self._announced, False))
        if self._is_due("chores", _CHORES_EVERY) and view["role"] != "none":
            self._try("chores", _chores)


def _chores():
    disk.grow()
    renew_certificates()
`,"quorate/roles/serving.py":`"""What the agents of all replicas do, wherever their etcd is."""

import json
from collections.abc import Iterable
from dataclasses import replace

from quorate import packages, tls
from quorate.agent import backends, balancers
from quorate.agent.add_ons import AddOns
from quorate.agent.autoscaling import AUTOSCALER, name_instances
from quorate.agent.charts import Charts
from quorate.agent.grants import Grants
from quorate.agent.helm import Helm
from quorate.agent.kubelet_certificates import KubeletCertificates
from quorate.agent.lease import Lease
from quorate.agent.loop import Loop
from quorate.agent.nodes import Nodes
from quorate.agent.pool_nodes import PoolNodes
from quorate.endpoint.traffic import Traffic
from quorate.etcd.client import Member
from quorate.journal import say
from quorate.kubeadm import api_certificate, api_options
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.configuration import ADMIN
from quorate.kubeadm.workers import ADD_ON, Workers
from quorate.metadata_guard import guard_metadata
from quorate.settings import Settings, current_settings

# In seconds.
_NODES_EVERY = 20
_POOLS_EVERY = 20
_BACKENDS_EVERY = 30
_PROVIDER_IDS_EVERY = 120
_SETTINGS_EVERY = 60
_NAMES_EVERY = 60
_KUBELETS_EVERY = 10
_CHARTS_EVERY = 10


class ServingLoop(Loop):
    """The loop of an instance with an API server."""

    def __init__(self, settings: Settings):
        super().__init__()
        self._settings = settings
        self._traffic = Traffic(settings)
        self._nodes = Nodes()
        self._workers = Workers(settings)
        self._lease = lease = Lease(settings.name)
        self._kept = AddOns(lease, ADMIN)
        self._grants = Grants()
        # The add-ons that Google accepts; None: not known yet.
        self._granted: list[str] | None = None
        self._balancers: list[str] | None = None
        self._pool_nodes = PoolNodes(settings, lease, ADMIN)
        self._kubelets = KubeletCertificates(settings)
        # The add-ons that are known to be there, and what was announced then.
        self._there: tuple[Iterable[str], str | None] = ((), None)
        self._releases = Charts(lease, Helm(ADMIN))
        # How the charts stand, by what was announced then.
        self._released: dict[str | None, dict[str, str | None] | None] = {}

    def _look(self):
        """Whether the replica is drained, and whether clients arrive. Ends the program where its settings have changed."""
        if self._is_due("settings", _SETTINGS_EVERY) and self._try("settings", current_settings) not in (None, self._settings):
            # systemd starts this program again.
            raise SystemExit("the cluster's settings have changed")
        self._try("metadata guard", guard_metadata)
        return self._traffic.look()

    def _keep_options(self):
        """
        Gives the API server its options, also where it is down, and answers the mark of those that it runs with. Ask afterwards whether
        it is ready: else the old process might answer for a new one that fails.
        """
        self._try("options of the API server", lambda: api_options.follow(self._settings))
        return api_options.in_use(self._settings)

    def _names(self, ready: bool):
        """Those of the file's names for which the API server answers."""
        return (self._try("names", lambda: api_certificate.names_served(self._settings)) if ready else None) or ()

    def _keep_add_ons(self, ready: bool):
        """Those that are in the cluster as announced, and ready, as far as is known. Nothing waits for kubectl."""
        announced = self._add_ons
        if ready and announced is not None:
            self._in_background("keeping add-ons", lambda: self._keep(announced))
        if ready and backends.CONTROLLER in (self._granted or ()):
            self._in_background("backends", lambda: backends.refresh(tls.api_client(ADMIN), self._lease), _BACKENDS_EVERY)
        names, known = self._there
        return names if known == announced else ()

    def _keep(self, announced: str):
        self._try("workers", lambda: self._workers.follow(json.loads(announced or "{}")))
        names = self._try("add-ons", lambda: self._keep_allowed(tls.api_client(ADMIN), announced))
        self._there = (names or (), announced)

    def _keep_allowed(self, api: tls.Client, announced: str):
        allowed, granted = self._grants.allowed(api, announced)
        if granted != self._granted:
            # What was ready while it was off has yet to start.
            self._there, self._granted = ((), None), granted
        return self._kept.keep(api, allowed)

    def _balancers_left(self, ready: bool):
        """Services that still have load balancers, if this replica must delete them; else None. Nothing waits for that."""
        if ready and balancers.ADD_ON in json.loads(self._add_ons or "{}"):
            self._in_background("deleting load balancers", self._delete_balancers)
        else:
            self._balancers = None
        return self._balancers

    def _delete_balancers(self):
        self._balancers = self._try("load balancers", lambda: balancers.delete_all(tls.api_client(ADMIN)))

    def _keep_charts(self, ready: bool):
        """Why each chart is not ready; None as a whole while that is not known. Nothing waits for Helm."""
        announced = self._charts
        if ready and announced is not None:
            self._in_background("keeping charts", lambda: self._release(announced), _CHARTS_EVERY)
        return self._released.get(announced) if ready else None

    def _release(self, announced: str):
        self._released = {announced: self._try("charts", lambda: self._releases.keep(tls.api_client(ADMIN), announced))}

    def _ready_nodes(self, ready: bool):
        """How many nodes of each pool are ready; None where nobody may join, or this replica does not know."""
        if not ready or not self._admits():
            return None
        return self._try("nodes of pools", lambda: self._pool_nodes.ready(tls.api_client(ADMIN)))

    def _admits(self):
        """Whether nodes may join, according to this replica's metadata."""
        return ADD_ON in json.loads(self._add_ons or "{}")

    def _drained_nodes(self, ready: bool):
        """What this replica knows of the groups of nodes that pods have to leave. Nothing waits for that."""
        groups = self._announced.draining
        if not ready:
            # Another replica may drain them by now.
            return {}
        if groups or self._admits():
            self._in_background("pools", self._tend, _POOLS_EVERY)
        return {group: known for group, known in self._pool_nodes.draining.items() if group in groups}

    def _tend(self):
        self._try("nodes that are gone", lambda: self._pool_nodes.forget(tls.api_client(ADMIN), self._announced.draining))
        autoscaled = AUTOSCALER in json.loads(self._add_ons or "{}")
        if autoscaled and self._is_due("provider IDs", _PROVIDER_IDS_EVERY):
            self._try("provider IDs", lambda: name_instances(tls.api_client(ADMIN), self._settings))
        self._try("drains", lambda: self._pool_nodes.tend(tls.api_client(ADMIN), lambda: self._announced.draining, autoscaled))

    def _approve_kubelets(self, ready: bool):
        """Lets kubelets have the certificates that they ask for. Nothing waits for that."""
        if ready:
            self._in_background("certificates of kubelets", lambda: self._kubelets.approve(tls.api_client(ADMIN)), _KUBELETS_EVERY)

    def _keep_names(self):
        """Gives the API server a certificate for all names, where it has another."""
        if not api_certificate.is_current(self._settings) and self._is_due("issue", _NAMES_EVERY):
            self._try("issue", lambda: api_certificate.issue(own_kubeadm(self._settings), self._settings))

    def _tidy_nodes(self, members: Iterable[Member] = ()):
        """Deletes Nodes of replicas that are gone, now and then. OSError, ValueError."""
        if self._is_due("nodes", _NODES_EVERY):
            for name in self._nodes.tidy(tls.api_client(ADMIN), members, self._announced):
                say(f"deleted the Node of {name}, which is gone")


def own_kubeadm(settings: Settings):
    """For a replica that has joined: kubeadm works only for versions that are about as old as itself."""
    version = packages.kept(settings.kubernetes_version)
    return Kubeadm(replace(settings, kubernetes_version=version), "unused")
`,"quorate/roles/started.py":`"""What every role does when its disks are those that it knows."""

import os

_VERIFIED = "/run/quorate/disk-verified"


def let_the_kubelet_start():
    """Until then its unit refuses to start: a kubelet would run what an unknown disk's etcd asks for."""
    os.makedirs(os.path.dirname(_VERIFIED), exist_ok=True)
    with open(_VERIFIED, "w", encoding="utf-8"):
        pass
`,"quorate/roles/worker.py":`"""A node of a pool: a kubelet that joins by the identity of its instance, and nothing of the control plane."""

import base64
import json
import os
import threading
import time

from quorate import metadata, packages
from quorate.agent.node_health import HealthServer, ailment, guard_probes
from quorate.journal import Wait, say
from quorate.kubeadm import image_credentials, kubelet
from quorate.kubeadm.commands import Kubeadm
from quorate.kubeadm.workers import CA_CERTIFICATE, audience
from quorate.metadata_guard import guard_metadata
from quorate.program import ProgramFailed, run, write_file
from quorate.roles.started import let_the_kubelet_start
from quorate.secret_manager import Secrets
from quorate.settings import Settings

_DISCOVERY = "/var/lib/quorate/join.conf"
# In seconds.
_GUARD_EVERY = 60


def boot(settings: Settings):
    """Joins the cluster, or starts the node that this instance is. ProgramFailed."""
    joined = os.path.exists(kubelet.CONFIG)
    if not joined:
        packages.install(settings.kubernetes_version)
        image_credentials.install()
    guard_metadata()
    let_the_kubelet_start()
    if joined:
        run("systemctl", "start", "kubelet")
    else:
        _join(settings)
    run("systemctl", "enable", "kubelet")
    say(f"node {settings.name} of pool {settings.pool} of cluster {settings.cluster} is up")


def _join(settings: Settings):
    """However long that takes: the replicas may not let nodes join yet."""
    wait = Wait()
    secrets = Secrets(settings.project, settings.cluster)
    kubeadm = Kubeadm(settings, "unused")
    resumed = False
    while True:
        ca = secrets.read(CA_CERTIFICATE, "1")
        if ca is None:
            wait.because("no replica has said yet by what it is known")
            continue
        try:
            # A token lasts an hour: each attempt has one of its own.
            token = metadata.identity(audience(settings))
            write_file(_DISCOVERY, discovery(settings, ca, token))
            kubeadm.join_as_node(_DISCOVERY, resumed)
            os.remove(_DISCOVERY)
            return
        except (ProgramFailed, OSError, ValueError) as error:
            resumed = True
            wait.because(f"joining failed: {error}")


def discovery(settings: Settings, ca: str, token: str):
    """A kubeconfig, as JSON: where the API is, what it is known by, and who asks."""
    authority = base64.b64encode(ca.encode()).decode()
    cluster = {"server": f"https://{settings.endpoint}:{settings.port}", "certificate-authority-data": authority}
    return json.dumps(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": settings.cluster, "cluster": cluster}],
            "users": [{"name": settings.name, "user": {"token": token}}],
            "contexts": [{"name": "join", "context": {"cluster": settings.cluster, "user": settings.name}}],
            "current-context": "join",
        }
    )


class Agent:
    """Keeps pods from the metadata server, and answers the health check. All else the kubelet does by itself."""

    def __init__(self, settings: Settings):
        self._port = settings.health_port

    def run(self):
        """For ever."""
        if self._port:
            server = HealthServer(("", self._port), lambda: ailment(kubelet.CURRENT))
            threading.Thread(target=server.serve_forever, daemon=True).start()
        while True:
            try:
                guard_metadata()
                if self._port:
                    guard_probes(self._port)
            except (OSError, ProgramFailed) as error:
                say(f"pods may reach the metadata server, or divert probes: {error}")
            time.sleep(_GUARD_EVERY)
`,"quorate/secret_manager.py":`"""The cluster's secrets in Secret Manager."""

import base64
import os
import urllib.error

from quorate import google_api
from quorate.journal import Wait

_URL = os.environ.get("QUORATE_SECRETMANAGER_URL", "https://secretmanager.googleapis.com").rstrip("/")


class Secrets:
    def __init__(self, project: str, cluster: str):
        self._prefix = f"{_URL}/v1/projects/{project}/secrets/{cluster}"

    def read(self, secret: str, version: str):
        """
        A version's text; None while there is none. Waits until it may be read. By its number, every reader sees a version as
        soon as it is written. \`latest\` may show it minutes later, and one secret's before another's.
        """
        answer = self._call("GET", f"{self._prefix}-{secret}/versions/{version}:access", None, may_be_missing=True)
        return base64.b64decode(answer["payload"]["data"]).decode() if answer else None

    def add(self, secret: str, text: str):
        """Adds a version, and answers its number. Waits until it may be written."""
        answer = self._call("POST", f"{self._prefix}-{secret}:addVersion", _payload(text))
        return str(answer["name"]).rsplit("/", 1)[-1]

    def offer(self, secret: str, text: str):
        """Writes the first version of a secret, unless there is one. Waits for nothing. OSError, ValueError."""
        url = f"{self._prefix}-{secret}"
        try:
            google_api.call("GET", f"{url}/versions/1:access")
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
            google_api.call("POST", f"{url}:addVersion", _payload(text))

    def _call(self, method: str, url: str, body: object, may_be_missing: bool = False):
        wait = Wait()
        while True:
            try:
                return google_api.call(method, url, body)
            except urllib.error.HTTPError as error:
                # Rights take minutes to reach every server after they were granted: 403 is no last word.
                if error.code == 404 and may_be_missing:
                    return {}
                wait.because(f"Secret Manager answers {error.code} to {method} {url.rsplit('/secrets/', 1)[-1]}")
            except (OSError, ValueError) as error:
                wait.because(f"Secret Manager: {error!r}")


def _payload(text: str):
    return {"payload": {"data": base64.b64encode(text.encode()).decode()}}
`,"quorate/settings.py":`"""What an instance is, as its metadata says."""

import json
from dataclasses import dataclass
from urllib.error import HTTPError

from quorate import metadata
from quorate.journal import Wait


@dataclass(frozen=True)
class Settings:
    project: str
    name: str
    instance_id: str
    # Such as europe-west1-b.
    zone: str
    ip: str
    cluster: str
    endpoint_kind: str
    # Its address.
    endpoint: str
    # A second one, inside the cluster's network; empty where there is none.
    internal_endpoint: str
    port: int
    # Ranges of its load balancer's own addresses, where that is somebody else's.
    allowed: tuple[str, ...]
    # More names and addresses for its API servers' certificates.
    extra_sans: tuple[str, ...]
    pod_cidr: str
    service_cidr: str
    # One of roles.ROLES.
    role: str
    kubernetes_version: str
    # Of its member of etcd; empty where it runs none.
    etcd_version: str
    # Hosts where its API server finds etcd, each as NAME.ZONE; none where that runs beside it.
    etcd_servers: tuple[str, ...] = ()
    # The cluster file's options for its API server, as JSON; empty where there are none.
    api_server: str = ""
    # Of which pool it is a node; empty where it is of none.
    pool: str = ""
    # What its Node gets beside Quorate's own, as the kubelet takes them.
    node_labels: str = ""
    node_taints: str = ""
    # Pools with service accounts of their own, each with its ID. These come with the add-ons: only kubeadm/workers.py fills them in.
    pool_accounts: tuple[tuple[str, str], ...] = ()
    # Where it answers the health check of its pool; 0 where nobody asks.
    health_port: int = 0

    @property
    def region(self):
        return self.zone.rsplit("-", 1)[0]


@dataclass(frozen=True)
class AnnouncedMembers:
    """The membership of etcd that Terraform announces to instances, who runs the control plane, and what pods have to leave: names."""

    members: frozenset[str]
    remove: frozenset[str]
    replicas: frozenset[str] = frozenset()
    # Groups of nodes, such as general-b.
    draining: frozenset[str] = frozenset()


def read_settings():
    """The settings, once the metadata server has all of them."""
    wait = Wait()
    while True:
        try:
            return current_settings()
        except (OSError, KeyError, ValueError) as error:
            wait.because(f"metadata: {error!r}")


def node_names(cluster: str):
    """What managed instance groups call the nodes of pools, as a regular expression. Without the last part, it is the group."""
    return f"^{cluster}-([a-z][a-z0-9]*(-[0-9]+)?-[a-z])-[a-z0-9]{{4}}$"


def parse_announced(text: str):
    """Reads the metadata value of the membership; ValueError when it is not one."""
    value = json.loads(text)
    members = value.get("members", [])
    # Where each replica runs a member, they are the same.
    lists = [members, value.get("remove", []), value.get("replicas", members), value.get("draining", [])]
    if not all(isinstance(names, list) and all(isinstance(name, str) for name in names) for names in lists):
        raise ValueError("members, remove, replicas and draining are lists of names")
    return AnnouncedMembers(*(frozenset(names) for names in lists))


def read_announced():
    """The membership that is announced to this replica now. OSError, ValueError."""
    return parse_announced(metadata.read("instance/attributes/quorate-members"))


def read_add_ons():
    """The manifests in this replica's metadata now, by add-on. OSError, ValueError."""
    return json.loads(_optional("instance/attributes/quorate-addons") or "{}")


def _optional(path: str):
    """A value that may not be there; empty then. OSError."""
    try:
        return metadata.read(path)
    except HTTPError as error:
        if error.code == 404:
            return ""
        raise


def current_settings():
    """The settings as the metadata server has them now. OSError, KeyError, ValueError."""
    cluster = json.loads(metadata.read("instance/attributes/quorate-cluster"))
    pool = _optional("instance/attributes/quorate-pool")
    internal_endpoint = _optional("instance/attributes/quorate-internal-address")
    return Settings(
        project=metadata.read("project/project-id"),
        name=metadata.read("instance/name"),
        instance_id=metadata.read("instance/id"),
        zone=metadata.read("instance/zone").rsplit("/", 1)[-1],
        ip=metadata.read("instance/network-interfaces/0/ip"),
        cluster=cluster["name"],
        endpoint_kind=cluster["endpoint"]["kind"],
        endpoint=cluster["endpoint"]["address"],
        internal_endpoint=internal_endpoint,
        port=int(cluster["endpoint"]["port"]),
        allowed=tuple(cluster["endpoint"].get("allowedCidrs", ())),
        extra_sans=(*cluster["endpoint"].get("extraSans", ()), *([internal_endpoint] if internal_endpoint else [])),
        pod_cidr=cluster["podCidr"],
        service_cidr=cluster["serviceCidr"],
        role=metadata.read("instance/attributes/quorate-role"),
        kubernetes_version=metadata.read("instance/attributes/quorate-kubernetes-version"),
        etcd_version=_optional("instance/attributes/quorate-etcd-version"),
        etcd_servers=tuple(json.loads(_optional("instance/attributes/quorate-etcd-servers") or "[]")),
        api_server=_optional("instance/attributes/quorate-api-server"),
        pool=pool,
        node_labels=_optional("instance/attributes/quorate-node-labels") if pool else "",
        node_taints=_optional("instance/attributes/quorate-node-taints") if pool else "",
        health_port=int(_optional("instance/attributes/quorate-health-check") or 0) if pool else 0,
    )
`,"quorate/tls.py":`"""HTTPS with the cluster's own certificates."""

import base64
import functools
import json
import os
import re
import ssl
import tempfile
import urllib.error
import urllib.request

from quorate.program import output, read_file

PKI = "/etc/kubernetes/pki"


class Refused(OSError):
    """The server answered, and not with success."""

    def __init__(self, status: int, text: str):
        super().__init__(f"{status}: {text[:300]}")
        self.status = status
        self.text = text


class Client:
    """Speaks JSON with one server, whose certificate must come from \`ca\`."""

    def __init__(self, url: str, ca: str, certificate: str | None = None, key: str | None = None):
        self._url = url
        context = ssl.create_default_context(cafile=ca)
        if certificate is not None:
            context.load_cert_chain(certificate, key)
        self._open = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
        ).open

    def call(
        self,
        method: str,
        path: str,
        body: object | None = None,
        timeout: float = 5,
        content_type: str = "application/json",
        accept: str = "application/json",
    ):
        """The answer, as JSON; as text where it is none. Refused, OSError."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self._url + path, data, {"Content-Type": content_type, "Accept": accept}, method=method)
        try:
            with self._open(request, timeout=timeout) as answer:
                text = answer.read().decode()
        except urllib.error.HTTPError as error:
            raise Refused(error.code, error.read().decode(errors="replace")) from error
        try:
            return json.loads(text)
        except ValueError:
            return text


def is_ready(host: str, port: int, timeout: float = 3):
    """Whether the API server there says that it is ready. Health checks need no credentials."""
    try:
        return Client(f"https://{host}:{port}", f"{PKI}/ca.crt").call("GET", "/readyz", timeout=timeout) == "ok"
    except (OSError, ValueError):
        return False


def api_client(kubeconfig: str):
    """A client by a kubeconfig with embedded certificates, as kubeadm writes them. OSError, ValueError."""
    text = read_file(kubeconfig) or ""
    server, credentials = _value_of("server", text), credentials_in(text)
    if server is None or credentials is None:
        raise ValueError(f"{kubeconfig} names no server or no certificate")
    # ssl reads keys from files only.
    with tempfile.NamedTemporaryFile(dir="/run", suffix=".pem") as file:
        os.fchmod(file.fileno(), 0o600)
        file.write(credentials.encode())
        file.flush()
        return Client(server.strip("\\"'"), f"{PKI}/ca.crt", file.name)


def credentials_in(kubeconfig: str):
    """The certificate and the key that a kubeconfig's text holds, as PEM; None where it holds none. ValueError."""
    certificate, key = _value_of("client-certificate-data", kubeconfig), _value_of("client-key-data", kubeconfig)
    if certificate is None or key is None:
        return None
    return "\\n".join(base64.b64decode(each).decode() for each in (certificate, key))


def _value_of(key: str, kubeconfig: str):
    found = re.search(rf"(?m)^\\s+{key}:\\s*(\\S+)\\s*$", kubeconfig)
    return None if found is None else found[1]


@functools.lru_cache(maxsize=64)
def end_of(certificate: str):
    """When a certificate, as PEM, ends, in seconds since the epoch. ValueError where it is none."""
    status, text = output("openssl", "x509", "-enddate", "-noout", given=certificate)
    if status != 0:
        raise ValueError("this is no certificate")
    return ssl.cert_time_to_seconds(text.strip().removeprefix("notAfter="))


def expires_within(certificate: str, days: int):
    """Whether a certificate, as PEM, ends within so many days, has ended, or is none."""
    seconds = str(days * 24 * 3600)
    return output("openssl", "x509", "-checkend", seconds, "-noout", given=certificate)[0] != 0
`,"startup.sh":`#!/bin/bash
# Installs what runs on an instance, and starts it, at every boot. The same text for every replica of every cluster:
# whatever is particular to one is in its metadata. GCE runs this once a boot and never again. So nothing here may depend
# on the network: what can fail for a while is in quorate-boot.service, which tries until it succeeds.
set -euo pipefail
export PATH="\${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"

readonly program=/var/lib/quorate/program

say() {
  printf 'quorate: %s\\n' "$*"
}

# install_file PATH MODE: writes what it reads, in one move, so that no half-written file is ever used. Nobody who reads a
# whole folder takes the draft for one of its files: its name begins with a dot.
install_file() {
  local draft="\${1%/*}/.\${1##*/}.new"
  mkdir -p "\${1%/*}"
  cat > "$draft"
  chmod "$2" "$draft"
  mv "$draft" "$1"
}

# @files@

# The program is replaced as a whole. Python takes a package before a module of its name: what another version has left
# would hide what is new.
install_all() {
  rm -rf "$program.new"
  install_files
  rm -rf "$program"
  mv "$program.new" "$program"
}

main() {
  local status
  say "starting"
  set +e
  (
    set -e
    install_all
  )
  status=$?
  set -e
  if [ "$status" != 0 ]; then
    # A full disk keeps no member down.
    say "this version cannot be installed: what an earlier boot has installed runs again"
    rm -rf "$program.new"
  fi
  systemctl daemon-reload
  # Reports begin before the replica is set up, so that nobody waits in the dark.
  systemctl restart --no-block quorate-agent.service quorate-boot.service
  systemctl enable quorate-agent.service quorate-boot.service
}

main "$@"
`},instanceFiles=()=>Object.keys(texts),instanceFile=name7=>texts[name7];var settings2=[["audit-policy.yaml","/etc/kubernetes/quorate/audit-policy.yaml","0600"],["authentication.yaml","/etc/kubernetes/quorate/authentication.yaml","0600"],["kubelet-guard.conf","/etc/systemd/system/kubelet.service.d/20-quorate.conf","0644"],["quorate-agent.service","/etc/systemd/system/quorate-agent.service","0644"],["quorate-haproxy.service","/etc/systemd/system/quorate-haproxy.service","0644"],["quorate-keepalived.service","/etc/systemd/system/quorate-keepalived.service","0644"],["quorate-boot.service","/etc/systemd/system/quorate-boot.service","0644"]],text2;function startupScript(){return text2??=instanceFile("startup.sh").replace(`# @files@
`,()=>installFiles()),text2}function installFiles(){let program=instanceFiles().filter(file=>file.endsWith(".py")||file==="packages.sh");return`install_files() {
${[...settings2,...program.map(file=>[file,`"$program.new"/${file}`,"0644"])].map(([file,path,mode])=>`  ${installFile(path,mode,shipped(file))}`).join("")}}
`}function shipped(file){return file.endsWith(".py")?compactPython(instanceFile(file)):instanceFile(file)}function etcdHosts(nodes2){return sorted(nodes2.map(hostOf))}function hostOf({name:name7,zone}){return`${name7}.${zone}`}var etcdVersion="3.6.16",bootDiskGb=20;function desiredTopology(spec,startupScript2,addOns2){let{etcd:etcd2}=spec,nodes2=etcd2.topology==="external"?etcd2.nodes:void 0,instances=(specs,more)=>byName2(specs.map((each,index)=>({...desiredInstance(spec,each,index===0),startupScript:startupScript2,...more(each)}))),member=({machineType:machineType2})=>({etcdVersion,etcdDisk:etcdDisk2(spec,machineType2)}),server=addOns2===void 0?{}:{addOns:addOns2},{replicas:replicas2}=spec.controlPlane,apiServer2=apiServerText(spec.controlPlane.apiServer);return{settings:desiredSettings(spec),replicas:instances(replicas2,each=>({...server,...apiServer2===void 0?{}:{apiServer:apiServer2},...spec.addons.charts.length===0?{}:{charts:chartsText(spec.addons.charts)},...nodes2===void 0?member(each):{etcdServers:etcdHosts(nodes2)}})),...nodes2&&{etcdNodes:instances(nodes2,member)},orphans:[],members:sorted((nodes2??replicas2).map(({name:name7})=>name7)),remove:[],endpoint:endpointShape(spec.endpoint.kind).desired(spec.endpoint,spec.controlPlane.replicas),secretAccess:"none",...spec.workers.length>0?{pools:desiredPools(spec,startupScript2)}:{}}}function etcdDisk2({etcd:etcd2},machineType2){return{type:etcd2.disk.type??fastestDisk(machineType2),sizeGb:etcd2.disk.sizeGb}}function desiredInstance(spec,{name:name7,zone,machineType:machineType2},first){return{name:name7,zone,role:first?"init":"join",kubernetesVersion:spec.kubernetesVersion,machineType:machineType2,...bootOf(spec.image,machineType2,bootDiskGb),running:!0,deletionProtection:spec.deletionProtection}}function desiredControlPlane(spec){return desiredTopology(spec,startupScript(),addOnManifests(spec))}function standaloneControlPlane(spec,existing){let atRest=desiredControlPlane(spec);return existing?atRest:{...atRest,secretAccess:"handover"}}var ControlPlane=class extends import_constructs.Construct{constructor(scope,id,{spec,existing=!1}){super(scope,id),addControlPlane(this,standaloneControlPlane(spec,existing))}};function parseCluster(cluster,file="cluster.yaml"){let text3=typeof cluster=="string"?cluster:JSON.stringify(cluster,null,2),{spec,diagnostics}=parseClusterFile(text3,file),linesOf=severity=>diagnostics.filter(each=>each.severity===severity).map(line);if(spec===void 0)throw new Error(linesOf("error").join(`
`));return{spec,warnings:linesOf("warning")}}function line({severity,code,message,remedy:remedy3,position}){return`${position===void 0?"":`${position.file}:${position.line}:${position.column}: `}${severity} ${code}: ${message}. ${remedy3}.`}0&&(module.exports={ControlPlane,parseCluster});
